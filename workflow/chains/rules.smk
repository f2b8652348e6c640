# Detectors on validators of a chain, beside the monitors of operators, and the incidents of
# configs/chains: scripts/workflow.sh chains. With _smoke it goes through every step with little of each.

from workflow.chains import plan as chain_plan


configfile: "workflow/chains/settings.yaml"


CHAINS = sizes_of(config, "chains")
CHAIN_INCIDENTS = sorted(path.stem for path in pathlib.Path("configs/chains").glob("*.ini"))


def chain_networks(settings):
    return [name for name, place in settings["networks"].items() if place is not None]


def chain_scores(wildcards):
    """What each model, with all that may be known of a chain, says of the runs for tests."""
    settings = CHAINS[wildcards.chains]
    ways = ["shipped", *settings["known"], "trained"]
    return expand(
        "results/{chains}/{network}/{model}/{way}/metrics.csv",
        chains=wildcards.chains,
        network=chain_networks(settings),
        model=settings["models"],
        way=["home", *ways],
    )


def chain_runs(split, protocol="tendermint"):
    return lambda wildcards: [
        f"results/{wildcards.chains}/{wildcards.chain_network}/{protocol}/{split}-{place}/observations.csv"
        for place in range(CHAINS[wildcards.chains]["runs"][split])
    ]


def folders_of(files):
    return " ".join(f"--data={os.path.dirname(file)}" for file in files)


wildcard_constraints:
    chains="|".join(CHAINS),
    chain_network="|".join(chain_networks(CHAINS["chains"])),
    chain_protocol="tendermint|raft",
    chain_split="train|test|healthy",
    chain_way="shipped|home|healthy|episodes|trained",
    chain_preset="|".join(CHAINS["chains"]["watch"]["presets"]),
    chain_incident="|".join(CHAIN_INCIDENTS),


rule chains:
    input:
        "results/chains/chains.png",


rule chains_smoke:
    input:
        "results/chains_smoke/chains.png",


rule chain_run:
    output:
        "results/{chains}/{chain_network}/{chain_protocol}/{chain_split}-{chain_place}/observations.csv",
    params:
        build=BUILD,
        command=lambda wildcards: chain_plan.run_options(CHAINS[wildcards.chains], wildcards),
        folder=folder_of_output,
    shell:
        "{SIMULATE} {params.command} --observations --out={params.folder}"


rule chain_model_shipped:
    input:
        "models/{chain_model}.ncm",
    output:
        "results/{chains}/{chain_network}/{chain_model}/shipped.ncm",
    shell:
        "cp {input} {output}"


rule chain_model_adapted:
    input:
        model="models/{chain_model}.ncm",
        runs=lambda wildcards: chain_runs("train")(wildcards)
        if wildcards.chain_way == "episodes"
        else [f"results/{wildcards.chains}/{wildcards.chain_network}/tendermint/healthy-0/observations.csv"],
    output:
        "results/{chains}/{chain_network}/{chain_model}/{chain_way,healthy|episodes}.ncm",
    params:
        known=lambda wildcards: CHAINS[wildcards.chains]["known"][wildcards.chain_way],
        data=lambda wildcards, input: folders_of(input.runs),
    shell:
        "{PROGRAMS}/adapt-detector --quiet --model={input.model} {params.known} {params.data} --out={output}"


rule chain_model_trained:
    input:
        chain_runs("train"),
    output:
        "results/{chains}/{chain_network}/{chain_model}/trained.ncm",
    params:
        training=lambda wildcards: CHAINS[wildcards.chains]["training"],
        data=lambda wildcards, input: folders_of(input),
    shell:
        "{PROGRAMS}/train-detector --quiet --profile={wildcards.chain_model} {params.training} {params.data} --out={output}"


rule chain_score:
    input:
        model=lambda wildcards: f"results/{wildcards.chains}/{wildcards.chain_network}/{wildcards.chain_model}/"
        + ("shipped" if wildcards.chain_way == "home" else wildcards.chain_way)
        + ".ncm",
        runs=lambda wildcards: chain_runs("test", "raft" if wildcards.chain_way == "home" else "tendermint")(wildcards),
    output:
        "results/{chains}/{chain_network}/{chain_model}/{chain_way}/metrics.csv",
    params:
        data=lambda wildcards, input: folders_of(input.runs),
        folder=folder_of_output,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split=all --replicates=200 {params.data} --out={params.folder} >/dev/null"


rule chain_watch:
    input:
        "configs/presets/{chain_preset}.ini",
        "models/witness.ncm",
    output:
        "results/{chains}/watch/{chain_preset}/summary.json",
    params:
        build=BUILD,
        command=lambda wildcards: chain_plan.watch_options(CHAINS[wildcards.chains], wildcards.chain_preset),
        folder=folder_of_output,
    shell:
        "{SIMULATE} {SUSPICIONS_ALONE} {params.command} --out={params.folder}"


rule chain_votes:
    input:
        expand("models/{model}.ncm", model=["core", "witness"]),
    output:
        "results/{chains}/votes/{chain_network}/summary.json",
    params:
        build=BUILD,
        command=lambda wildcards: chain_plan.votes_options(CHAINS[wildcards.chains], wildcards.chain_network),
        folder=folder_of_output,
    shell:
        "{SIMULATE} {params.command} --out={params.folder}"


rule chain_incident:
    input:
        scenario="configs/chains/{chain_incident}.ini",
        model="models/witness.ncm",
    output:
        "results/{chains}/incidents/{chain_incident}/summary.json",
    params:
        build=BUILD,
        folder=folder_of_output,
    shell:
        "{SIMULATE} --config={input.scenario} --detector=neural --profile=witness"
        " --out={params.folder}"


rule chain_tables:
    input:
        scores=chain_scores,
        watched=lambda wildcards: [
            f"results/{wildcards.chains}/watch/{preset}/summary.json"
            for preset, seconds in CHAINS[wildcards.chains]["watch"]["presets"].items()
            if seconds is not None
        ],
        votes=lambda wildcards: [
            f"results/{wildcards.chains}/votes/{network}/summary.json"
            for network in chain_networks(CHAINS[wildcards.chains])
        ],
        incidents=expand("results/{{chains}}/incidents/{incident}/summary.json", incident=CHAIN_INCIDENTS),
    output:
        classes="results/{chains}/classes.csv",
        watched="results/{chains}/watched.csv",
        tables="results/{chains}/tables.md",
    params:
        settings=lambda wildcards: CHAINS[wildcards.chains],
    script:
        "table.py"


rule plot_chains:
    input:
        classes="results/{chains}/classes.csv",
        watched="results/{chains}/watched.csv",
    output:
        picture="results/{chains}/chains.png",
    script:
        "plot.py"
