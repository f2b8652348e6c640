# Unchanged consensus servers on the simulated networks, beside simulated ones:
# scripts/workflow.sh real_servers. real_servers_smoke is the same with little of each. They need
# scripts/install-deps.sh --real, and a machine that is otherwise quiet. real_acting makes only the runs
# that show what a detector that acts is worth.

from workflow.real_servers import plan as real_plan


configfile: "workflow/real_servers/settings.yaml"


REAL_SERVERS = sizes_of(config, "real_servers")
REAL_SERIES = {size: {each.name: each for each in real_plan.series_of(settings)} for size, settings in REAL_SERVERS.items()}
REAL_ACTING = [each for each in REAL_SERIES["real_servers"].values() if each.part == "acting"]


wildcard_constraints:
    real_servers="|".join(REAL_SERVERS),
    real_series="(" + "|".join(real_plan.PARTS) + ")-[^/]+",


include: "classes.smk"


def real_series(wildcards):
    return REAL_SERVERS[wildcards.real_servers], REAL_SERIES[wildcards.real_servers][wildcards.real_series]


rule real_servers:
    input:
        "results/real_servers/real_servers.png",


rule real_servers_smoke:
    input:
        "results/real_servers_smoke/real_servers.png",


rule real_acting:
    input:
        [f"results/real_servers/runs/{each.name}.json" for each in REAL_ACTING],
    output:
        tables="results/real_acting/tables.md",
    params:
        series=REAL_ACTING,
    script:
        "acting.py"


rule real_run:
    output:
        "results/{real_servers}/runs/{real_series}.json",
    threads: CORES  # one at a time: real servers need processors when they need them
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        options=lambda wildcards: real_plan.options_of(*real_series(wildcards)),
        seeds=lambda wildcards: real_plan.seeds_of(*real_series(wildcards)),
        tries=lambda wildcards: REAL_SERVERS[wildcards.real_servers]["tries"],
    script:
        "simulate.py"


rule real_tables:
    input:
        lambda wildcards: [
            f"results/{wildcards.real_servers}/runs/{name}.json" for name in REAL_SERIES[wildcards.real_servers]
        ],
    output:
        faults="results/{real_servers}/faults.csv",
        tables="results/{real_servers}/tables.md",
    params:
        series=lambda wildcards: list(REAL_SERIES[wildcards.real_servers].values()),
        settings=lambda wildcards: REAL_SERVERS[wildcards.real_servers],
    script:
        "table.py"


rule plot_real_servers:
    input:
        faults="results/{real_servers}/faults.csv",
    output:
        picture="results/{real_servers}/real_servers.png",
    params:
        settings=lambda wildcards: REAL_SERVERS[wildcards.real_servers],
    script:
        "plot.py"
