# How often detectors suspect or accuse healthy peers under jitter and load: scripts/workflow.sh false_positives.
# It is a preset of compare.

from workflow.shared.deciders import models_in, neural_detectors


configfile: "workflow/false_positives/settings.yaml"


FALSE = sizes_of(config, "false_positives")
with refusing():
    FALSE_DETECTORS = {size: neural_detectors(settings["neural"]) for size, settings in FALSE.items()}


wildcard_constraints:
    false="|".join(FALSE),


rule false_positives:
    input:
        "results/false_positives/tables.md",


rule false_positives_smoke:
    input:
        "results/false_positives_smoke/tables.md",


rule compare_false_positives:
    input:
        lambda wildcards: models_in(FALSE_DETECTORS[wildcards.false].values()),
    output:
        multiext("results/{false}/false_positives", ".png", ".csv"),
        expand("results/{{false}}/{name}", name=["tables.md", "named.csv", "blackout.csv"]),
    params:
        build=BUILD,
        settings=lambda wildcards: FALSE[wildcards.false],
        detectors=lambda wildcards: FALSE_DETECTORS[wildcards.false],
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "preset.py"
