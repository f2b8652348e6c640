# The neural detector in its first minutes, beside its steady state: scripts/workflow.sh first_minutes.
# first_minutes_smoke is the same with a few runs.


configfile: "workflow/first_minutes/settings.yaml"


FIRST_MINUTES = sizes_of(config, "first_minutes")


wildcard_constraints:
    first_minutes="|".join(FIRST_MINUTES),
    first_topology="[a-z-]+",
    first_profile="[a-z]+",


rule first_minutes:
    input:
        "results/first_minutes/first_minutes.png",


rule first_minutes_smoke:
    input:
        "results/first_minutes_smoke/first_minutes.png",


rule constant_forecast:
    output:
        model="results/{first_minutes}/constant.ncm",
    params:
        build=BUILD,
    shell:
        "{PROGRAMS}/train-forecast --constant --model=models/core.ncm --out={output.model}"


rule watch_first_minutes:
    input:
        constant="results/{first_minutes}/constant.ncm",
    output:
        table="results/{first_minutes}/runs/{first_topology}/{first_profile}.csv",
    params:
        build=BUILD,
        settings=lambda wildcards: FIRST_MINUTES[wildcards.first_minutes],
    script:
        "measure.py"


rule report_first_minutes:
    input:
        lambda wildcards: [
            f"results/{wildcards.first_minutes}/runs/{topology}/{profile}.csv"
            for topology in FIRST_MINUTES[wildcards.first_minutes]["topologies"]
            for profile in FIRST_MINUTES[wildcards.first_minutes]["profiles"]
        ],
    output:
        tables="results/{first_minutes}/tables.md",
        picture="results/{first_minutes}/first_minutes.png",
    params:
        target=lambda wildcards: FIRST_MINUTES[wildcards.first_minutes]["target"],
    script:
        "report.py"
