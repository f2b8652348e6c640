# How soon detectors notice failures, each with one setting for all networks:
# scripts/workflow.sh detection_speed. With _smoke it goes through every step in a minute or two.

from workflow.detection_speed import plan as speed_plan
from workflow.shared import comparison


configfile: "workflow/detection_speed/settings.yaml"


SPEEDS = sizes_of(config, "detection_speed")
SPEEDS |= {
    f"{name}/detection_speed": plan_settings.detection_speed_of(name, plan, SPEEDS["detection_speed"])
    for name, plan in PLANS.items()
}
with refusing():
    for size, settings in SPEEDS.items():
        neural = {name: by_own_decisions(own, f"model={own['model']}") for name, own in settings["neural"].items() if own}
        SPEEDS[size] = speed_plan.with_networks(settings | {"neural": neural}, FRONTIERS["frontier"]["catalogue"])


wildcard_constraints:
    speed="|".join(SPEEDS),
    place="|".join(SPEEDS["detection_speed"]["catalogue"]),
    speed_split="test|times",


def speed_settings(wildcards):
    return SPEEDS[wildcards.speed]


def speed_options(split):
    """What consensus-scenario is told for a run, but for its folder and its detectors."""
    return lambda wildcards: comparison.options_of(
        speed_settings(wildcards), wildcards.place, split or wildcards.speed_split, wildcards.seed
    )


def speed_runs(speed, split, pattern):
    """By family a file or folder of each run of a split."""
    settings = SPEEDS[speed]
    return {
        place: [
            pattern.format(speed=speed, split=split, place=place, seed=seed)
            for seed in comparison.seeds_of(settings, place, split)
        ]
        for place in families_of(settings)
    }


def speed_validation(wildcards):
    """By family what the runs for validation left."""
    return {
        "replayed": speed_runs(wildcards.speed, "validation", "results/{speed}/validation/{place}-{seed}/replayed.csv"),
        "live": speed_runs(wildcards.speed, "validation", "results/{speed}/validation/{place}-{seed}"),
    }


def speed_found(wildcards):
    return {
        split: speed_runs(wildcards.speed, split, "results/{speed}/{split}/{place}-{seed}") for split in ("test", "times")
    }


def all_files(found):
    return [path for runs in found.values() for paths in runs.values() for path in paths]


def results_of_speed(speed):
    return [f"results/{speed}/{name}" for name in ("detection_latency.png", "detection_latency.csv", "tables.md")]


rule detection_speed:
    input:
        results_of_speed("detection_speed"),


rule detection_speed_smoke:
    input:
        results_of_speed("detection_speed_smoke"),


# What nobody reads again is large and goes at once: verdicts of many detectors, heartbeats.
rule speed_validate:
    input:
        lambda wildcards: speed_plan.made_models(speed_settings(wildcards)),
    output:
        folder=directory("results/{speed}/validation/{place}-{seed}"),
    params:
        build=BUILD,
        options=speed_options("validation"),
        warmup=lambda wildcards: speed_settings(wildcards)["warmup"],
        neural=lambda wildcards: [f"--detector={text}" for text in speed_plan.neural_texts(speed_settings(wildcards))],
        classical=lambda wildcards: [
            f"--detector={sweep}" for sweep in speed_plan.sweeps_of(speed_settings(wildcards), wildcards.place)
        ],
        models=lambda wildcards: speed_plan.digests_of(speed_settings(wildcards)),
    shell:
        "{SIMULATE} {SUSPICIONS_ALONE} {params.options} {params.neural} --out={output.folder}"
        " && {PROGRAMS}/replay-detectors --quiet --trace={output.folder}/heartbeats.csv --warmup={params.warmup}"
        " --qos={output.folder}/replayed.csv {params.classical}"
        " && cd {output.folder} && rm heartbeats.csv labels.csv history.ndjson"


rule speed_choose:
    input:
        lambda wildcards: all_files({"live": speed_validation(wildcards)["live"]}),
    output:
        chosen="results/{speed}/chosen.csv",
        tried="results/{speed}/tried.csv",
        detectors=directory("results/{speed}/detectors"), # a file for each family
    params:
        settings=speed_settings,
        found=speed_validation,
    script:
        "choose.py"


rule speed_live:
    input:
        detectors="results/{speed}/detectors",
    output:
        folder=directory("results/{speed}/{speed_split}/{place}-{seed}"),
    params:
        build=BUILD,
        options=speed_options(None),
    shell:
        "{SIMULATE} {SUSPICIONS_ALONE} {params.options} $(cat {input.detectors}/{wildcards.place})"
        " --out={output.folder}"
        " && cd {output.folder} && rm -f heartbeats.csv labels.csv history.ndjson"


rule speed_table:
    input:
        lambda wildcards: all_files(speed_found(wildcards)),
        chosen="results/{speed}/chosen.csv",
    output:
        times="results/{speed}/detection_latency.csv",
        mistakes="results/{speed}/mistakes.csv",
        ratios="results/{speed}/ratios.csv",
        tables="results/{speed}/tables.md",
    params:
        settings=speed_settings,
        found=speed_found,
    script:
        "table.py"


rule plot_speed:
    input:
        times="results/{speed}/detection_latency.csv",
    output:
        picture="results/{speed}/detection_latency.png",
    script:
        "plot.py"
