# Detectors and elections on hosts that stall: scripts/workflow.sh stalls. It clones ten logs of JVMs, and
# records ZooKeeper for two hours (scripts/install-deps.sh --real, and Debian's default-jdk-headless).
# stalls_smoke is the same with little of everything, on a recording in examples/. zookeeper_pauses detects
# crashes on the two recordings of ZooKeeper in recordings/, which the rule import_zookeeper has written.

from workflow.stalls import plan as stall_plan


configfile: "workflow/stalls/settings.yaml"


STALLS = sizes_of(config, "stalls")


wildcard_constraints:
    stalls="|".join(STALLS),
    stalling="[A-Za-z0-9-]+",
    stall_policy="[a-z0-9.-]+",


def stall_settings(wildcards):
    return STALLS[wildcards.stalls]


def sources_of_pauses(wildcards):
    settings = stall_settings(wildcards)
    if wildcards.stalling in settings["files"]:
        return settings["files"][wildcards.stalling]
    return f"results/recordings/pauses/{wildcards.stalling}.pauses"


def results_of_stalls(study):
    return [f"results/{study}/{name}" for name in ("stalls.png", "transfer.png", "hosts.png", "tables.md")]


rule stalls:
    input:
        results_of_stalls("stalls"),


rule stalls_smoke:
    input:
        results_of_stalls("stalls_smoke"),


rule zookeeper_pauses:
    input:
        expand("results/zookeeper_pauses/ZooKeeper-{collector}.csv", collector=["Parallel", "G1"]),
    output:
        tables="results/zookeeper_pauses/tables.md",
    script:
        "zookeeper.py"


rule clone_gc_logs:
    output:
        clone=directory("results/recordings/gc-logs"),
    params:
        source=STALLS["stalls"]["source"],
        files=[f"/{path}" for path in STALLS["stalls"]["logs"].values()],
    shell:
        "git clone --quiet --no-checkout --filter=blob:none {params.source[url]:q} {output.clone}"
        " && git -C {output.clone} sparse-checkout set --no-cone {params.files:q}"
        " && git -C {output.clone} checkout --quiet {params.source[commit]}"


rule import_gc_log:
    input:
        clone="results/recordings/gc-logs",
    output:
        pauses="results/recordings/pauses/{stalling}.pauses",
    wildcard_constraints:
        stalling="|".join(STALLS["stalls"]["logs"]),
    params:
        log=lambda wildcards: STALLS["stalls"]["logs"][wildcards.stalling],
    shell:
        "scripts/neural-consensus import-pauses --no-all-stops {input.clone}/{params.log:q}"
        " --out={output.pauses}"


rule record_zookeeper:
    output:
        log="results/recordings/jvm/{collector}.log",
        readings="results/recordings/jvm/{collector}.jstat",
    params:
        seconds=STALLS["stalls"]["recorded_s"],
        seed=lambda wildcards: 1 + STALLS["stalls"]["collectors"].index(wildcards.collector),
    script:
        "record_jvm.py"


rule import_zookeeper:
    input:
        log="results/recordings/jvm/{collector}.log",
        readings="results/recordings/jvm/{collector}.jstat",
    output:
        pauses="results/recordings/pauses/ZooKeeper-{collector}.pauses",
    shell:
        "scripts/neural-consensus import-pauses --no-all-stops {input.log} --readings={input.readings}"
        " --out={output.pauses}"


rule first_hours_of_pauses:
    input:
        sources_of_pauses,
    output:
        pauses="results/{stalls}/pauses/{stalling}.csv",
    params:
        longest=lambda wildcards: stall_settings(wildcards)["longest_s"],
    run:
        stall_plan.shorten(input[0], output.pauses, params.longest)


rule notice_stalling_host:
    input:
        pauses="results/{stalls}/pauses/{stalling}.csv",
        model=lambda wildcards: stall_settings(wildcards)["models"]["core"],
    output:
        table="results/{stalls}/detection/{stalling}.csv",
    params:
        build=BUILD,
        seed=lambda wildcards: stall_settings(wildcards)["first_seed"],
    script:
        "detection.py"


rule replay_zookeeper:
    input:
        pauses="workflow/stalls/recordings/{stalling}.csv.gz",
        model=STALLS["stalls"]["models"]["core"],
    output:
        table="results/zookeeper_pauses/{stalling}.csv",
    params:
        build=BUILD,
        seed=STALLS["stalls"]["first_seed"],
    script:
        "detection.py"


rule clients_of_stalling_hosts:
    input:
        pauses="results/{stalls}/pauses/{stalling}.csv",
        models=lambda wildcards: stall_settings(wildcards)["models"].values(),
    output:
        table="results/{stalls}/clients/{stalling}/{stall_policy}.csv",
    params:
        build=BUILD,
        runs=lambda wildcards: stall_plan.runs_of(stall_settings(wildcards), wildcards.stalling, wildcards.stall_policy),
    script:
        "clients.py"


rule tables_of_stalls:
    input:
        detection=lambda wildcards: [
            f"results/{wildcards.stalls}/detection/{host}.csv" for host in stall_plan.hosts_of(stall_settings(wildcards))
        ],
        clients=lambda wildcards: [
            f"results/{wildcards.stalls}/clients/{host}/{policy}.csv"
            for host in stall_plan.hosts_of(stall_settings(wildcards))
            for policy in stall_plan.policies_of(stall_settings(wildcards))
        ],
    output:
        detection="results/{stalls}/detection.csv",
        clients="results/{stalls}/clients.csv",
        tables="results/{stalls}/tables.md",
    params:
        models=lambda wildcards: list(stall_settings(wildcards)["models"].values()),
    script:
        "tables.py"


rule plot_stalls:
    input:
        detection="results/{stalls}/detection.csv",
        clients="results/{stalls}/clients.csv",
    output:
        picture="results/{stalls}/stalls.png",
    params:
        models=lambda wildcards: list(stall_settings(wildcards)["models"].values()),
    script:
        "plot.py"


rule plot_transfer_before_pause:
    input:
        pauses=lambda wildcards: f"results/{wildcards.stalls}/pauses/{stall_settings(wildcards)['timeline']['host']}.csv",
        models=lambda wildcards: stall_settings(wildcards)["models"].values(),
    output:
        picture="results/{stalls}/transfer.png",
    params:
        build=BUILD,
        settings=stall_settings,
    script:
        "timeline.py"


rule plot_random_hosts:
    input:
        lambda wildcards: [
            f"results/{wildcards.stalls}/pauses/{host}.csv" for host in stall_plan.hosts_of(stall_settings(wildcards))
        ],
    output:
        picture="results/{stalls}/hosts.png",
    params:
        build=BUILD,
        settings=stall_settings,
    script:
        "likeness.py"
