# An older study: workflow/targets.txt has the command that gives today's result.
# How soon each profile detects each kind of outage: scripts/workflow.sh detection_speed. It is a preset of compare.


configfile: "workflow/detection_speed/settings.yaml"


SPEEDS = sizes_of(config, "detection_speed")
with refusing():
    SPEED_DETECTORS = {size: neural_detectors(settings["neural"]) for size, settings in SPEEDS.items()}


wildcard_constraints:
    speed="|".join(SPEEDS),


rule detection_speed:
    input:
        "results/detection_speed/tables.md",


rule detection_speed_smoke:
    input:
        "results/detection_speed_smoke/tables.md",


rule compare_speed:
    input:
        lambda wildcards: models_in(SPEED_DETECTORS[wildcards.speed].values()),
    output:
        multiext("results/{speed}/detection_latency", ".png", ".csv"),
        expand("results/{{speed}}/{name}", name=["tables.md", "tried.csv", "chosen.csv", "mistakes.csv", "ratios.csv"]),
    params:
        build=BUILD,
        settings=lambda wildcards: SPEEDS[wildcards.speed],
        detectors=lambda wildcards: SPEED_DETECTORS[wildcards.speed],
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "preset.py"
