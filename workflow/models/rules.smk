# The detectors that the project ships: scripts/workflow.sh models
# Trains the two default models and their cluster network, writes their cards, and ends with the acceptance table.
# older_models trains the frozen ones, and models_smoke all five on the small corpus.

import json

from workflow.models import recipes


configfile: "workflow/models/settings.yaml"


MODELS = sizes_of(config, "models")
DEVICE = os.environ.get("NC_DEVICE", "cpu")  # which workflow.sh sets


wildcard_constraints:
    models="|".join(MODELS),
    shipped="core|witness|vitals|lstm|lstm-vitals",


def corpora_of_model(wildcards):
    return recipes.corpora_of(MODELS[wildcards.models], wildcards.shipped)


def results_of_models(study, *names):
    return expand(f"results/{study}/{{name}}.{{end}}", name=names, end=["ncm", "md"])


def shards_as_data(wildcards, input):
    """By their names, since a folder may still have shards of other settings."""
    return [f"--data={shard}" for shard in sorted(input.shards)]


def shards_of_card(wildcards):
    split = MODELS[wildcards.models]["split"]
    splits = [split] if split in corpus_plan.OPEN_SPLITS else corpus_plan.OPEN_SPLITS
    return shards_of(corpora_of_model(wildcards)[0], splits=splits, parts=WITH_FAULTS["parts"])


rule models:
    input:
        results_of_models("models", "vitals", "lstm-vitals"),
        "results/models/lstm.png",
        "results/acceptance/tables.md",


rule data_of_models:
    input:
        [shards_of(corpus, **WITH_FAULTS) for corpus in recipes.corpora_of(MODELS["models"], "vitals")],
        shards_of(MODELS["models"]["cluster"]["corpus"], **WITH_FAULTS),


rule older_models:
    input:
        results_of_models("models", "core", "witness", "lstm"),


rule models_smoke:
    input:
        results_of_models("models_smoke", "vitals", "lstm-vitals", "core", "witness", "lstm"),
        "results/models_smoke/lstm.png",


rule chosen_rules_of_model:
    output:
        rules="results/{models}/{shipped}/chosen-rules.json",
    params:
        rules=lambda wildcards: json.dumps(MODELS[wildcards.models]["chosen_rules"].get(wildcards.shipped, {})),
    shell:
        "echo {params.rules:q} >{output.rules}"


rule train_model:
    input:
        rules="results/{models}/{shipped}/chosen-rules.json",
        shards=lambda wildcards: [shard for corpus in corpora_of_model(wildcards) for shard in shards_of(corpus, **WITH_FAULTS)],
    output:
        model="results/{models}/{shipped}/classifier.ncm",
        history="results/{models}/{shipped}.csv",
    params:
        build=BUILD,
        training=lambda wildcards, input: recipes.options_of(MODELS[wildcards.models], wildcards.shipped, input.rules),
        data=shards_as_data,
    threads: CORES  # It uses one, but holds all rows in memory, so no second training may run beside it.
    resources:
        mem_mb=memory.of_rows,
        **({"slurm_extra": "--gpus=1"} if DEVICE == "cuda" else {}),
    message:
        "Training {output.model}"
    shell:
        "{PROGRAMS}/train-detector {params.training} {params.data} --device={DEVICE}"
        " --out={output.model} --history={output.history}"


# It takes only the scaling of its inputs from the classifier.
rule train_cluster_network:
    input:
        model="results/{models}/vitals/classifier.ncm",
        shards=lambda wildcards: shards_of(MODELS[wildcards.models]["cluster"]["corpus"], splits=["train"],
                                           parts=WITH_FAULTS["parts"]),
    output:
        model="results/{models}/cluster-network.ncm",
    params:
        build=BUILD,
        training=lambda wildcards: MODELS[wildcards.models]["cluster"]["training"],
        data=shards_as_data,
    resources:
        mem_mb=memory.of_rows,
        **({"slurm_extra": "--gpus=1"} if DEVICE == "cuda" else {}),
    message:
        "Training {output.model}"
    shell:
        "{PROGRAMS}/adapt-detector --model={input.model} --only=cluster --from-scratch {params.training}"
        " {params.data} --device={DEVICE} --out={output.model}"


def cluster_network_of(wildcards):
    is_wanted = wildcards.shipped in MODELS[wildcards.models]["cluster"]["of"]
    return [f"results/{wildcards.models}/cluster-network.ncm"] * is_wanted


rule join_model:
    input:
        classifier="results/{models}/{shipped}/classifier.ncm",
        cluster=cluster_network_of,
    output:
        model="results/{models}/{shipped}.ncm",
    params:
        cluster=lambda wildcards, input: "".join(input.cluster) or "none",
    shell:
        "{PROGRAMS}/adapt-detector --model={input.classifier} --cluster={params.cluster} --out={output.model}"


rule score_model:
    input:
        model="results/{models}/{shipped}.ncm",
        shards=shards_of_card,
    output:
        scores="results/{models}/{shipped}/evaluation.json",
    params:
        split=lambda wildcards: MODELS[wildcards.models]["split"],
        data=shards_as_data,
        folder=folder_of_output,
    resources:
        mem_mb=memory.of_rows,
    message:
        "Scoring {wildcards.shipped}"
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split={params.split} {params.data} --out={params.folder}"


rule card_of_model:
    input:
        model="results/{models}/{shipped}.ncm",
        scores="results/{models}/{shipped}/evaluation.json",
    output:
        card="results/{models}/{shipped}.md",
    params:
        settings=lambda wildcards: MODELS[wildcards.models],
        version=lambda wildcards: CORPORA[corpora_of_model(wildcards)[0]]["version"],
    script:
        "card.py"


rule picture_of_lstm:
    input:
        history="results/{models}/lstm-vitals.csv",
        scores="results/{models}/lstm-vitals/evaluation.json",
    output:
        picture="results/{models}/lstm.png",
    script:
        "picture.py"
