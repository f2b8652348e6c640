# How often detectors suspect or accuse healthy peers under jitter and load: scripts/workflow.sh false_positives.
# It is a preset of compare.


configfile: "workflow/false_positives/settings.yaml"


FALSE = sizes_of(config, "false_positives")


wildcard_constraints:
    false="|".join(FALSE),


def false_detectors(wildcards):
    return SPEED_DETECTORS[wildcards.false.replace("false_positives", "detection_speed")]


rule false_positives:
    input:
        "results/false_positives/tables.md",


rule false_positives_smoke:
    input:
        "results/false_positives_smoke/tables.md",


rule compare_false_positives:
    input:
        lambda wildcards: models_in(false_detectors(wildcards).values()),
    output:
        multiext("results/{false}/false_positives", ".png", ".csv"),
        expand("results/{{false}}/{name}", name=["tables.md", "named.csv", "blackout.csv"]),
    params:
        build=BUILD,
        settings=lambda wildcards: FALSE[wildcards.false],
        detectors=false_detectors,
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "preset.py"
