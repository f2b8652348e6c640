# An older study: workflow/targets.txt has the command that gives today's result.
# How soon detectors notice that a peer has become slow, at one false alarm a node-day:
# scripts/workflow.sh slow_peers. slow_peers_smoke is the same with little of each.

import json

from workflow.slow_peers import plan as slow_plan


configfile: "workflow/slow_peers/settings.yaml"


def with_networks(settings):
    """Without those that are null."""
    return {**settings, "networks": {name: options for name, options in settings["networks"].items() if options}}


SLOW_PEERS = {size: with_networks(settings) for size, settings in sizes_of(config, "slow_peers").items()}


wildcard_constraints:
    slow_peers="|".join(SLOW_PEERS),
    slow_place=r"\d+",


def slow_options(wildcards, kind):
    settings = SLOW_PEERS[wildcards.slow_peers]
    network = list(settings["networks"])[int(wildcards.slow_place)]
    return slow_plan.options_of(settings, network, kind, int(getattr(wildcards, "number", 0)))


def slow_runs(wildcards, kind):
    settings = SLOW_PEERS[wildcards.slow_peers]
    return [
        f"results/{wildcards.slow_peers}/{kind}/{place}-{number}"
        for place in range(len(settings["networks"]))
        for number in range(settings["quiet"].get(kind, 1))
    ]


rule slow_peers:
    input:
        "results/slow_peers/slow_peers.png",


rule slow_peers_smoke:
    input:
        "results/slow_peers_smoke/slow_peers.png",


rule slow_quiet_run:
    output:
        folder=directory("results/{slow_peers}/{kind}/{slow_place}-{number}"),
    wildcard_constraints:
        kind="choose|judge",
    params:
        build=BUILD,
        options=lambda wildcards: slow_options(wildcards, wildcards.kind),
        settings=lambda wildcards: json.dumps(SLOW_PEERS[wildcards.slow_peers]),
    shell:
        "{SIMULATE} {params.options} --out={output.folder}"
        " && {sys.executable} -m workflow.slow_peers.quiet {output.folder} {params.settings:q}"
        " && cd {output.folder} && rm -f heartbeats.csv verdicts.csv labels.csv history.ndjson"


rule slow_run:
    output:
        folder=directory("results/{slow_peers}/slow/{slow_place}-0"),
    params:
        build=BUILD,
        options=lambda wildcards: slow_options(wildcards, "slow"),
    shell:
        "{SIMULATE} {params.options} --out={output.folder}"
        " && cd {output.folder} && rm -f verdicts.csv labels.csv history.ndjson"


rule slow_table:
    input:
        choose=lambda wildcards: slow_runs(wildcards, "choose"),
        judge=lambda wildcards: slow_runs(wildcards, "judge"),
        slow=lambda wildcards: slow_runs(wildcards, "slow"),
    output:
        times="results/{slow_peers}/slow_peers.csv",
        alarms="results/{slow_peers}/false_alarms.csv",
        tables="results/{slow_peers}/tables.md",
    params:
        settings=lambda wildcards: SLOW_PEERS[wildcards.slow_peers],
    script:
        "table.py"


rule plot_slow_peers:
    input:
        times="results/{slow_peers}/slow_peers.csv",
    output:
        picture="results/{slow_peers}/slow_peers.png",
    script:
        "plot.py"
