# How soon detectors notice crashes at equal rates of wrong suspicions, in networks that the neural one has
# never seen: scripts/workflow.sh silences. silences_smoke is the same with little of everything, and without
# recordings.

from workflow.silences.judge import DEFAULT_PROMISE
from workflow.silences.restarts import faults_of


configfile: "workflow/silences/settings.yaml"


SILENCES = sizes_of(config, "silences")


wildcard_constraints:
    silences="|".join(SILENCES),
    simulated="[a-z-]+",
    recorded="[A-Za-z0-9-]+",


include: "recordings.smk"


def silence_seed(wildcards, number):
    settings = SILENCES[wildcards.silences]
    return settings["first_seed"] + 1000 * settings["networks"].index(wildcards.simulated) + number


def silence_options(wildcards):
    settings = SILENCES[wildcards.silences]
    seed = silence_seed(wildcards, int(wildcards.number))
    return f"--topology={wildcards.simulated} {settings['options']} --duration={settings['run_s']}s --RngRun={seed}"


def judged_silences(study):
    """Of each network its name, its kind, and what replay-detectors says of its recordings."""
    settings = SILENCES[study]
    recorded = [
        (each["name"], "phones" if each.get("phones") else "recorded", key)
        for key, each in public_recordings(study).items()
    ] + [(name, "recorded", name) for name in settings["recordings"]]
    return [(name, kind, [f"results/{study}/recorded/{key}.csv"]) for name, kind, key in recorded] + [
        (name, "simulated", [f"results/{study}/simulated/{name}-{run}.csv" for run in range(settings["runs"])])
        for name in settings["networks"]
    ]


def steps(low, high, number):
    """Evenly in logarithms, as replay-detectors reads several values of a key."""
    return "/".join(f"{low * (high / low) ** (i / (number - 1)):.4g}" for i in range(number))


def alone(wildcards, input):
    """Detectors that use the heartbeats of one observer, each with its settings."""
    settings = SILENCES[wildcards.silences]
    times = steps(0.102, 30, settings["timeouts"])
    return (
        f"--detector=fixed-timeout:timeout={times} --detector=recent-delay:timeout={times}"
        f" --detector=longest-silence:ceiling=60s,factor={steps(0.3, 6, settings['timeouts'] // 4)}"
        f" --detector=neural:model={input.model},mistakes=1/3/10/30"
        f" --detector=neural:model={input.model},cost={steps(30, 3e6, settings['costs'])}"
        f" --detector=neural:model={input.zero},cost={steps(3, 3e6, settings['costs'] // 2)}"
    )


def together(wildcards, input):
    """Those of several observers that have to agree."""
    settings = SILENCES[wildcards.silences]
    votes = f"gossip={settings['votes']}"
    return (
        f"--detector=fixed-timeout:{votes},timeout={steps(0.102, 4, settings['timeouts'] // 4)}"
        f" --detector=neural:model={input.model},gossip=3,mistakes={DEFAULT_PROMISE}"
        f" --detector=neural:model={input.model},{votes},cost={steps(10, 1e5, settings['costs'] // 2)}"
    )


def model_for_recording(wildcards):
    taught = wildcards.recorded in public_recordings(wildcards.silences, taught=True)
    return f"results/forecast/without-{wildcards.recorded}.ncm" if taught else SILENCES[wildcards.silences]["model"]


def results_of_silences(study):
    return [f"results/{study}/{name}" for name in ("silences.png", "curves.png", "tables.md")]


include: "likeness.smk"
include: "phones.smk"


rule silences:
    input:
        results_of_silences("silences"),


rule silences_smoke:
    input:
        results_of_silences("silences_smoke"),


rule silence_trace:
    output:
        trace=temp("results/{silences}/simulated/{simulated}-{number}.trace"),
    wildcard_constraints:
        number=r"\d+",
    params:
        build=BUILD,
        options=silence_options,
    shell:
        "{SIMULATE} {params.options} --out={output.trace}.run"
        " && mv {output.trace}.run/heartbeats.csv {output.trace} && rm -r {output.trace}.run"


rule zero_model:
    output:
        model="results/{silences}/zero.ncm",
    params:
        build=BUILD,
    shell:
        "{PROGRAMS}/train-forecast --zero --model=models/core.ncm --out={output.model}"


# The shipped model has seen no simulated network but those that train-forecast makes up.
rule judge_simulated:
    input:
        trace="results/{silences}/simulated/{simulated}-{number}.trace",
        model=lambda wildcards: SILENCES[wildcards.silences]["model"],
        zero="results/{silences}/zero.ncm",
    output:
        qos="results/{silences}/simulated/{simulated}-{number}.csv",
    params:
        build=BUILD,
        alone=alone,
        together=together,
    shell:
        "{PROGRAMS}/replay-detectors --quiet --trace={input.trace} --qos={output.qos} {params.alone} {params.together}"


rule judge_recorded:
    input:
        trace=lambda wildcards: SILENCES[wildcards.silences]["recordings"].get(
            wildcards.recorded, f"results/recordings/{wildcards.recorded}.csv"
        ),
        model=model_for_recording,
        zero="results/{silences}/zero.ncm",
    output:
        qos="results/{silences}/recorded/{recorded}.csv",
    params:
        build=BUILD,
        alone=alone,
    shell:
        "{PROGRAMS}/replay-detectors --quiet --trace={input.trace:q} --qos={output.qos} {params.alone}"


rule restart_of_observer:
    input:
        model=lambda wildcards: SILENCES[wildcards.silences]["model"],
    output:
        run=directory("results/{silences}/restarts/{simulated}-{observer}"),
    wildcard_constraints:
        observer="old|restarted",
    params:
        build=BUILD,
        seed=lambda wildcards: silence_seed(wildcards, 999),
        faults=lambda wildcards: faults_of(wildcards.observer, **SILENCES[wildcards.silences]["restarts"]),
    shell:
        "{SIMULATE} {SUSPICIONS_ALONE} --topology={wildcards.simulated} --nodes=5 --clients=0"
        " --detector=neural:model={input.model} --RngRun={params.seed} {params.faults} --out={output.run}"


rule compare_restarts:
    input:
        lambda wildcards: [
            f"results/{wildcards.silences}/restarts/{name}-{observer}"
            for name in SILENCES[wildcards.silences]["networks"]
            for observer in ("old", "restarted")
        ],
    output:
        restarts="results/{silences}/restarts.csv",
    shell:
        "{sys.executable} -m workflow.silences.restarts {output.restarts} {input}"


rule compare_silences:
    input:
        lambda wildcards: [path for _, _, paths in judged_silences(wildcards.silences) for path in paths],
    output:
        curves="results/{silences}/curves.csv",
        ratios="results/{silences}/ratios.csv",
    params:
        rates=lambda wildcards: ",".join(str(rate) for rate in SILENCES[wildcards.silences]["rates"]),
        networks=lambda wildcards: [
            f"{kind}:{name}={'+'.join(paths)}" for name, kind, paths in judged_silences(wildcards.silences)
        ],
    shell:
        "{sys.executable} -m workflow.silences.judge {output.curves} {output.ratios} {params.rates}"
        " {params.networks:q}"


rule tables_of_silences:
    input:
        curves="results/{silences}/curves.csv",
        ratios="results/{silences}/ratios.csv",
        restarts="results/{silences}/restarts.csv",
    output:
        tables="results/{silences}/tables.md",
    params:
        model=lambda wildcards: SILENCES[wildcards.silences]["model"],
    shell:
        "{sys.executable} -m workflow.silences.tables {input.curves} {input.ratios} {input.restarts} {params.model}"
        " {output.tables}"


rule plot_silences:
    input:
        curves="results/{silences}/curves.csv",
        ratios="results/{silences}/ratios.csv",
    output:
        picture="results/{silences}/silences.png",
        curves="results/{silences}/curves.png",
    params:
        model=lambda wildcards: SILENCES[wildcards.silences]["model"],
    script:
        "plot.py"
