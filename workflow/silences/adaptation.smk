# What a recording of one's own network is worth: scripts/workflow.sh adaptation. The shipped model learns from
# its first minutes, and is judged on other hours.

ADAPTATION = SILENCES["silences"]["adaptation"]


wildcard_constraints:
    adapted="[A-Za-z0-9-]+",
    own_minutes=r"\d+",


def own_recording(run):
    """Of a simulated network one of two runs, of a real one always the same file."""
    return lambda wildcards: (
        f"results/recordings/{wildcards.adapted}.csv"
        if wildcards.adapted in public_recordings()
        else f"results/silences/simulated/{wildcards.adapted}-{run}.trace"
    )


def adapted_models(wildcards):
    return [f"results/adaptation/{wildcards.adapted}/{minutes}.ncm" for minutes in ADAPTATION["minutes"]]


rule adaptation:
    input:
        [f"results/adaptation/{network}/judged.csv" for network in ADAPTATION["networks"]],
    output:
        tables="results/adaptation/tables.md",
        picture="results/adaptation/adaptation.png",
    script:
        "adaptation.py"


rule adapt_to_recording:
    input:
        trace=own_recording(0),
        model=SILENCES["silences"]["model"],
    output:
        model="results/adaptation/{adapted}/{own_minutes}.ncm",
        part=temp("results/adaptation/{adapted}/{own_minutes}.csv"),
    params:
        build=BUILD,
    shell:
        "awk -F, 'NR == 1 || $4 < 60 * {wildcards.own_minutes}' {input.trace} > {output.part}"
        " && {PROGRAMS}/adapt-detector --quiet --model={input.model} --heartbeats={output.part} --out={output.model}"


rule judge_adapted:
    input:
        trace=own_recording(1),
        shipped=SILENCES["silences"]["model"],
        models=adapted_models,
    output:
        qos="results/adaptation/{adapted}/judged.csv",
        part=temp("results/adaptation/{adapted}/later.csv"),
    params:
        from_s=lambda wildcards: 60 * max(ADAPTATION["minutes"]) * (wildcards.adapted in public_recordings()),
        detectors=lambda wildcards, input: [
            f"--detector=neural:model={model},cost={steps(100, 3e6, 12)}" for model in (input.shipped, *input.models)
        ]
        + [f"--detector=fixed-timeout:timeout={steps(0.2, 20, 60)}"],
    shell:
        "awk -F, 'NR == 1 || $4 >= {params.from_s}' {input.trace} > {output.part}"
        " && {PROGRAMS}/replay-detectors --quiet --trace={output.part} --qos={output.qos} {params.detectors}"
