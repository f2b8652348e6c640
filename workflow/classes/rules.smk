# An older study: workflow/targets.txt has the command that gives today's result.
# How well the shipped detectors name what is wrong with a peer: scripts/workflow.sh classification
# and whether they foresee crashes: scripts/workflow.sh prediction
# With _smoke each goes through every step on the small corpus, with models that are learnt from it.
# For the runs for tests the lockbox has the same commands.


configfile: "workflow/classes/settings.yaml"


CLASSIFICATIONS = sizes_of(config, "classification")
PREDICTIONS = sizes_of(config, "prediction")


wildcard_constraints:
    classification="|".join(CLASSIFICATIONS),
    prediction="|".join(PREDICTIONS),


def shards_of_classification(wildcards):
    return shards_learnt_from(wildcards.classification.replace("classification", "models"))


def results_of_classification(study):
    return [f"results/{study}/{name}" for name in ("classification.csv", "confusion_matrix.png", "calibration.png")]


def results_of_prediction(study):
    return [f"results/{study}/{name}" for name in ("prediction.csv", "lead_time.png")]


rule classification:
    input:
        results_of_classification("classification"),


rule classification_smoke:
    input:
        results_of_classification("classification_smoke"),


rule prediction:
    input:
        results_of_prediction("prediction"),


rule prediction_smoke:
    input:
        results_of_prediction("prediction_smoke"),


rule score_windows:
    input:
        shards=shards_of_classification,
        model=lambda wildcards: f"{CLASSIFICATIONS[wildcards.classification]['models']}/{wildcards.profile}.ncm",
    output:
        scores="results/{classification}/{profile}.h5",
    params:
        split=lambda wildcards: CLASSIFICATIONS[wildcards.classification]["split"],
        data=lambda wildcards: data_options(wildcards.classification.replace("classification", "corpus")),
    resources:
        mem_mb=memory.of_rows,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split={params.split} --replicates=0 {params.data}"
        " --out=results/{wildcards.classification}/{wildcards.profile} --scores={output.scores}"


rule classification_judge:
    input:
        scores=expand("results/{{classification}}/{profile}.h5", profile=["core", "witness", "vitals"]),
        shards=shards_of_classification,
    output:
        results_of_classification("{classification}"),
    threads: CORES
    params:
        split=lambda wildcards: CLASSIFICATIONS[wildcards.classification]["split"],
        trees=lambda wildcards: json.dumps(OBSERVATIONS[wildcards.classification.replace("classification", "observation")]),
        folder=folder_of_output,
    resources:
        mem_mb=memory.of_trees,
    shell:
        "{sys.executable} -m workflow.classes.classification {params.folder} {params.split} {threads} {params.trees:q}"
        " {input.shards}"


rule prediction_judge:
    input:
        scores=lambda wildcards: expand(
            "results/{study}/{profile}.h5",
            study=wildcards.prediction.replace("prediction", "classification"),
            profile=["core", "witness", "vitals"],
        ),
    output:
        results_of_prediction("{prediction}"),
    params:
        false_alarms=lambda wildcards: PREDICTIONS[wildcards.prediction]["false_alarms"],
        folder=folder_of_output,
        scores=lambda wildcards, input: os.path.dirname(input.scores[0]),
    shell:
        "{sys.executable} -m workflow.classes.prediction {params.folder} {params.false_alarms} {params.scores}"
