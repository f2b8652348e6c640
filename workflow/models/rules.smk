# The detectors that the project ships: scripts/workflow.sh models
# Learns them from the corpus, one for each profile, and writes a card for each. What is to be shipped
# is copied into models/ by hand. models_smoke is the same on the small corpus.


configfile: "workflow/models/settings.yaml"


MODELS = sizes_of(config, "models")


wildcard_constraints:
    models="|".join(MODELS),
    profile="core|witness|vitals",


def corpus_of_models(wildcards):
    return MODELS[wildcards.models]["corpora"][0]


def data_options(*corpora):
    """Options that name the runs with faults."""
    return " ".join(f"--data=results/{corpus}/{part}" for corpus in corpora for part in WITH_FAULTS["parts"])


def shards_learnt_from(models):
    """All open runs of the corpora that models learn from."""
    return [shard for corpus in MODELS[models]["corpora"] for shard in shards_of(corpus, **WITH_FAULTS)]


def results_of_models(study):
    return [f"results/{study}/{profile}.{end}" for profile in ("core", "witness", "vitals") for end in ("ncm", "md")]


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
        model="results/{models}/{profile}.ncm",
        history="results/{models}/{profile}.csv",
    params:
        build=BUILD,
        training=lambda wildcards: f"--profile={wildcards.profile} {MODELS[wildcards.models]['training']}",
        data=lambda wildcards: data_options(*MODELS[wildcards.models]["corpora"]),
    shell:
        "{PROGRAMS}/train-detector {params.training} {params.data}"
        " --out={output.model} --history={output.history}"


rule evaluate_model:
    input:
        model="results/{models}/{profile}.ncm",
    output:
        "results/{models}/{profile}/evaluation.json",
    params:
        split=lambda wildcards: MODELS[wildcards.models]["split"],
        data=lambda wildcards: data_options(corpus_of_models(wildcards)),
        folder=folder_of_output,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split={params.split} {params.data} --out={params.folder}"


rule card_of_model:
    input:
        model="results/{models}/{profile}.ncm",
        scores="results/{models}/{profile}/evaluation.json",
    output:
        card="results/{models}/{profile}.md",
    params:
        training=lambda wildcards: MODELS[wildcards.models]["training"],
        corpora=lambda wildcards: MODELS[wildcards.models]["corpora"],
        version=lambda wildcards: CORPORA[corpus_of_models(wildcards)]["version"],
        split=lambda wildcards: MODELS[wildcards.models]["split"],
    script:
        "card.py"
