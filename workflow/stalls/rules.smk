# The pauses of synthetic hosts beside those of real JVMs: scripts/workflow.sh stalls. It clones ten GC logs,
# and records ZooKeeper for two hours (scripts/install-deps.sh --real, and Debian's default-jdk-headless).
# stalls_smoke is the same with little of everything, on a recording in examples/. zookeeper_pauses detects
# crashes on the two recordings of ZooKeeper in recordings/, which the rule import_zookeeper has written.

from workflow.stalls import plan as stall_plan


configfile: "workflow/stalls/settings.yaml"


STALLS = sizes_of(config, "stalls")


wildcard_constraints:
    stalls="|".join(STALLS),
    stalling="[A-Za-z0-9-]+",


def stall_settings(wildcards):
    return STALLS[wildcards.stalls]


def sources_of_pauses(wildcards):
    settings = stall_settings(wildcards)
    if wildcards.stalling in settings["files"]:
        return settings["files"][wildcards.stalling]
    return f"results/recordings/pauses/{wildcards.stalling}.pauses"


rule stalls:
    input:
        "results/stalls/hosts.png",


rule stalls_smoke:
    input:
        "results/stalls_smoke/hosts.png",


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


rule replay_zookeeper:
    input:
        pauses="workflow/stalls/recordings/{stalling}.csv.gz",
        model=STALLS["stalls"]["model"],
    output:
        table="results/zookeeper_pauses/{stalling}.csv",
    params:
        build=BUILD,
        seed=STALLS["stalls"]["first_seed"],
    script:
        "detection.py"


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
