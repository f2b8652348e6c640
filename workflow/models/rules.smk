# The detectors that the project ships: scripts/workflow.sh models
# Learns them from the corpus, one for each profile and two LSTMs, and writes a card for each. What is to be shipped
# is copied into models/ by hand. models_smoke is the same on the small corpus.


configfile: "workflow/models/settings.yaml"


MODELS = sizes_of(config, "models")


wildcard_constraints:
    models="|".join(MODELS),
    profile="core|witness|vitals",
    shipped="core|witness|vitals|lstm|lstm-vitals",


def corpus_of_models(wildcards):
    return MODELS[wildcards.models]["corpora"][0]


def data_options(*corpora):
    """Options that name the runs with faults."""
    return " ".join(f"--data=results/{corpus}/{part}" for corpus in corpora for part in WITH_FAULTS["parts"])


def shards_learnt_from(models):
    """All open runs of the corpora that models learn from."""
    return [shard for corpus in MODELS[models]["corpora"] for shard in shards_of(corpus, **WITH_FAULTS)]


def results_of_models(study):
    files = [f"{name}.{end}" for name in ("core", "witness", "vitals", "lstm", "lstm-vitals") for end in ("ncm", "md")]
    return [f"results/{study}/{file}" for file in (*files, "lstm.png")]


def training_of_model(wildcards):
    settings = MODELS[wildcards.models]
    return settings.get(wildcards.shipped) or f"--profile={wildcards.shipped} {settings['training']}"


rule models:
    input:
        results_of_models("models"),


rule models_smoke:
    input:
        results_of_models("models_smoke"),


rule train_model:
    input:
        shards=lambda wildcards: shards_learnt_from(wildcards.models),
    output:
        model="results/{models}/{shipped}.ncm",
        history="results/{models}/{shipped}.csv",
    params:
        build=BUILD,
        training=training_of_model,
        data=lambda wildcards: data_options(*MODELS[wildcards.models]["corpora"]),
    shell:
        "{PROGRAMS}/train-detector {params.training} {params.data}"
        " --out={output.model} --history={output.history}"


rule evaluate_model:
    input:
        model="results/{models}/{shipped}.ncm",
    output:
        "results/{models}/{shipped}/evaluation.json",
    params:
        split=lambda wildcards: MODELS[wildcards.models]["split"],
        data=lambda wildcards: data_options(corpus_of_models(wildcards)),
        folder=folder_of_output,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split={params.split} {params.data} --out={params.folder}"


rule card_of_model:
    input:
        model="results/{models}/{shipped}.ncm",
        scores="results/{models}/{shipped}/evaluation.json",
    output:
        card="results/{models}/{shipped}.md",
    params:
        training=training_of_model,
        corpora=lambda wildcards: MODELS[wildcards.models]["corpora"],
        version=lambda wildcards: CORPORA[corpus_of_models(wildcards)]["version"],
        split=lambda wildcards: MODELS[wildcards.models]["split"],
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
