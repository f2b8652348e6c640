# The neural detector in its first minutes, beside its steady state: scripts/workflow.sh first_minutes.
# It is a preset of compare.


configfile: "workflow/first_minutes/settings.yaml"


FIRST_MINUTES = sizes_of(config, "first_minutes")


wildcard_constraints:
    first_minutes="|".join(FIRST_MINUTES),


rule first_minutes:
    input:
        "results/first_minutes/first_minutes.png",


rule first_minutes_smoke:
    input:
        "results/first_minutes_smoke/first_minutes.png",


rule compare_first_minutes:
    output:
        "results/{first_minutes}/tables.md",
        "results/{first_minutes}/first_minutes.png",
    params:
        build=BUILD,
        settings=lambda wildcards: FIRST_MINUTES[wildcards.first_minutes],
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "preset.py"
