# SPDX-License-Identifier: MIT
# Trains the default classifier without hosts that pause, and adapts it to the pauses of real JVMs. The
# learning curve takes the same steps with models/vitals-narrow.ncm, on simulated deployments.

from workflow.models import recipes


configfile: "workflow/unseen_pauses/settings.yaml"


def shards_without_pauses(split, one_in):
    return [f"results/corpus_varied/{name}.h5" for name in names_of_runs("corpus_varied", splits=[split])[::one_in]
            if "--host-stalls" not in CORPUS_RUNS["corpus_varied"][name]["options"]]


for study, settings in sizes_of(config, "unseen_pauses").items():

    rule:
        name:
            f"train_{study}"
        input:
            shards=shards_without_pauses("train", settings["one_in"]),
            validation=shards_without_pauses("validation", settings["one_in"]),
        output:
            trained=f"results/{study}/model/trained.ncm",
            model=f"results/{study}/without-pauses.ncm",
        params:
            build=BUILD,
            training=lambda _: recipes.training_with_forecast(MODELS["models"], "vitals"),
            fitting=lambda _, output: recipes.fitting_of(MODELS["models"], "vitals", output.model),
            data=shards_as_data,
            validation=lambda _, input: [f"--data={shard}" for shard in input.validation],
            folder=folder_of_output,
        resources:
            mem_mb=memory.of_rows,
        message:
            "Training {output.model}"
        shell:
            "{PROGRAMS}/train-detector {params.training} {params.data} {params.validation} --out={output.trained}"
            " && cp {output.trained} {output.model} && {PROGRAMS}/evaluate-detector --model={output.trained}"
            " --split=validation {params.fitting} {params.validation} --out={params.folder}"

    rule:
        name:
            study
        input:
            re.findall(r"--host-stalls=(?:\d+=)?(\S+\.\S+)", " ".join(filter(None, settings["recordings"].values()))),
            model=f"results/{study}/without-pauses.ncm",
            shipped="models/vitals.ncm",
        output:
            tables=f"results/{study}/tables.md",
            figures=f"results/{study}/unseen_pauses.csv",
            picture=f"results/{study}/unseen_pauses.png",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "preset.py"


for study, settings in sizes_of(config, "learning_curve").items():

    rule:
        name:
            study
        output:
            tables=f"results/{study}/tables.md",
            figures=f"results/{study}/learning_curve.csv",
            tuning=f"results/{study}/tuning.csv",
            picture=f"results/{study}/learning_curve.png",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "learning_curve.py"
