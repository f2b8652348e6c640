# The safety of the protocols of the examples: scripts/workflow.sh paxos_safety pbft_safety


configfile: "workflow/protocols/settings.yaml"


for study, settings in sizes_of(config, "paxos_safety").items():

    rule:
        name:
            study
        input:
            program=f"{PROGRAMS}/a-protocol-of-your-own",
        output:
            tables=f"results/{study}/tables.md",
            scenarios=f"results/{study}/scenarios.csv",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "histories.py"


for study, settings in sizes_of(config, "pbft_safety").items():

    rule:
        name:
            study
        input:
            program=f"{PROGRAMS}/a-byzantine-protocol",
        output:
            tables=f"results/{study}/tables.md",
            scenarios=f"results/{study}/scenarios.csv",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "byzantine.py"
