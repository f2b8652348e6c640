# Whether real watch-hosts processes on simulated networks do what simulated observers do:
# scripts/workflow.sh watched_hosts. It takes an hour and a half, as the processes live in real time.


configfile: "workflow/watched_hosts/settings.yaml"


WATCHED = sizes_of(config, "watched_hosts")


wildcard_constraints:
    watched="|".join(WATCHED),
    watched_network="[a-z-]+",


def watched_options(wildcards, is_quiet):
    """Of a run in real time. Simulated observers meet the same crashes, and wait for the same processors."""
    settings = WATCHED[wildcards.watched]
    duration = 60 * settings["minutes"]
    faults = []
    if not is_quiet:
        starts = [settings["from_s"] + place * settings["gap_s"] for place in range(settings["rounds"])]
        duration = starts[-1] + settings["gap_s"]
        faults = [f"--fault=host-crash@{start}s+{settings['lasts_s']}s:node=3" for start in starts]
    return " ".join(
        [
            f"--topology={wildcards.watched_network} --nodes={settings['hosts']} --request-rate=0",
            f"--duration={duration:g}s --RngRun={settings['first_seed']}",
            "" if is_quiet else "--detector=neural --profile=core",  # in ns-3, beside the processes
            *faults,
        ]
    )


rule watched_hosts:
    input:
        "results/watched_hosts/tables.md",


rule watched_hosts_smoke:
    input:
        "results/watched_hosts_smoke/tables.md",


rule watched_processes:
    output:
        folder=directory("results/{watched}/{kind}/{watched_network}"),
    wildcard_constraints:
        kind="quiet|real",
    params:
        build=BUILD,
        options=lambda wildcards: watched_options(wildcards, wildcards.kind == "quiet"),
    shell:
        "mkdir -p {output.folder}/rec && PATH=$PWD/{PROGRAMS}:$PATH WATCH_HOSTS_RECORDINGS=$PWD/{output.folder}/rec"
        " {PROGRAMS}/consensus-scenario --quiet --servers=workflow/watched_hosts/watch_hosts.py {params.options}"
        " --out={output.folder}/run"


rule watched_tables:
    input:
        quiet=lambda wildcards: expand(
            "results/{{watched}}/quiet/{network}", network=WATCHED[wildcards.watched]["quiet"]
        ),
        real=lambda wildcards: expand(
            "results/{{watched}}/real/{network}", network=WATCHED[wildcards.watched]["crashes"]
        ),
    output:
        "results/{watched}/tables.md",
    params:
        quiet=lambda wildcards: WATCHED[wildcards.watched]["quiet"],
        crashes=lambda wildcards: WATCHED[wildcards.watched]["crashes"],
    script:
        "judge.py"
