# Validation against chapter 9 of Ongaro's dissertation: scripts/workflow.sh thesis
# thesis_smoke goes through every step in seconds.

import zlib

from workflow.thesis.plan import experiments_of


configfile: "workflow/thesis/settings.yaml"


# By size: settings, and experiments by group and name.
THESES = {
    size: {**config["thesis"], **changes} for size, changes in config["thesis"]["sizes"].items()
}
EXPERIMENTS = {size: experiments_of(settings) for size, settings in THESES.items()}


wildcard_constraints:
    thesis="|".join(THESES),
    experiment=r"[\w.-]+",


def trials_of(group):
    return lambda wildcards: expand(
        "results/{size}/trials/{name}.csv",
        size=wildcards.thesis,
        name=EXPERIMENTS[wildcards.thesis][group],
    )


def experiments_in(group):
    return lambda wildcards: list(EXPERIMENTS[wildcards.thesis][group].values())


def one_experiment(wildcards):
    groups = EXPERIMENTS[wildcards.thesis].values()
    return next(group[wildcards.experiment] for group in groups if wildcards.experiment in group)


def results_of_thesis(size):
    names = ["lan", "sweep", "splits", "wan"]
    return expand("results/{size}/{name}.{ending}", size=size, name=names, ending=["png", "csv"])


rule thesis:
    input:
        results_of_thesis("thesis"),


rule thesis_smoke:
    input:
        results_of_thesis("thesis_smoke"),


rule election_trials:
    output:
        "results/{thesis}/trials/{experiment}.csv",
    params:
        build=BUILD,
        raft=lambda wildcards: THESES[wildcards.thesis]["raft"],
        options=lambda wildcards: one_experiment(wildcards)["options"],
        trials=lambda wildcards: max(
            1, round(THESES[wildcards.thesis]["trials"] * one_experiment(wildcards)["amount"])
        ),
        # Each has its own seed: points of a picture that share their randomness err together.
        seed=lambda wildcards: zlib.crc32(wildcards.experiment.encode()),
    shell:
        "{PROGRAMS}/election-trials {IN_BULK} {params.options} {params.raft}"
        " --RngRun={params.seed} --trials={params.trials} --out={output}"


rule thesis_lan:
    input:
        trials=trials_of("lan"),
        published="workflow/thesis/published.csv",
    output:
        table="results/{thesis}/lan.csv",
        picture="results/{thesis}/lan.png",
    params:
        experiments=experiments_in("lan"),
        randomness=lambda wildcards: THESES[wildcards.thesis]["randomness"],
        scale=lambda wildcards: THESES[wildcards.thesis]["scale"],
    script:
        "lan.py"


rule thesis_sweep:
    input:
        trials=trials_of("sweep"),
        published="workflow/thesis/published.csv",
    output:
        table="results/{thesis}/sweep.csv",
        picture="results/{thesis}/sweep.png",
    params:
        experiments=experiments_in("sweep"),
    script:
        "sweep.py"


rule thesis_splits:
    input:
        trials=trials_of("split"),
    output:
        table="results/{thesis}/splits.csv",
        picture="results/{thesis}/splits.png",
    params:
        experiments=experiments_in("split"),
    script:
        "splits.py"


rule thesis_wan:
    input:
        trials=trials_of("wan"),
    output:
        table="results/{thesis}/wan.csv",
        picture="results/{thesis}/wan.png",
    params:
        experiments=experiments_in("wan"),
    script:
        "wan.py"
