# An older study: workflow/targets.txt has the command that gives today's result.
# How good detectors are in networks that they never learnt from, and what recordings of those add:
# scripts/workflow.sh transfer. With _smoke it goes through every step on the small corpus.


configfile: "workflow/transfer/settings.yaml"


TRANSFERS = sizes_of(config, "transfer")


wildcard_constraints:
    transfer="|".join(TRANSFERS),
    quiet=r"[a-z0-9-]+",
    left_out=r"[a-z+-]+",
    known="|".join(TRANSFERS["transfer"]["known"]),
    learnt="never-seen|from-scratch",


def corpus_of_transfer(wildcards):
    return wildcards.transfer.replace("transfer", "corpus")


def models_at_home(wildcards):
    """Those that learnt from all families."""
    return CLASSIFICATIONS[wildcards.transfer.replace("transfer", "classification")]["models"]


def transfer_shards(corpus, left_out, inside, splits=corpus_plan.OPEN_SPLITS):
    """Those of the families that are left out, or of all that are not like them."""
    catalogue = CORPORA[corpus]["catalogue"]

    def is_left_out(name):
        family = CORPUS_RUNS[corpus][name]["family"]
        return catalogue[family].get("like", family) in left_out.split("+")

    names = names_of_runs(corpus, splits=splits, parts=WITH_FAULTS["parts"])
    return [f"results/{corpus}/{name}.h5" for name in names if is_left_out(name) == inside]


def shards_outside(wildcards):
    """All that the shipped models learn from, but for those families."""
    corpora = MODELS[wildcards.transfer.replace("transfer", "models")]["corpora"]
    return [shard for corpus in corpora for shard in transfer_shards(corpus, wildcards.left_out, inside=False)]


def shards_inside(*splits):
    return lambda wildcards: transfer_shards(corpus_of_transfer(wildcards), wildcards.left_out, inside=True, splits=splits)


def data_of(shards):
    return " ".join(f"--data={path}" for path in shards)


def scores_of_transfer(wildcards):
    """By profile, family and what was known of it."""
    settings = TRANSFERS[wildcards.transfer]
    return expand(
        "results/{transfer}/{profile}/{left_out}/{way}.h5",
        transfer=wildcards.transfer,
        profile=settings["profiles"],
        left_out=settings["left_out"],
        way=["all-families", "never-seen", *settings["known"], "from-scratch"],
    )


def results_of_transfer(transfer):
    return [f"results/{transfer}/{name}" for name in ("transfer.csv", "transfer_performance.png", "tables.md", "healthy.csv")]


rule transfer:
    input:
        results_of_transfer("transfer"),


rule transfer_smoke:
    input:
        results_of_transfer("transfer_smoke"),


rule train_for_transfer:
    input:
        lambda wildcards: (shards_outside if wildcards.learnt == "never-seen" else shards_inside("train"))(wildcards),
    output:
        "results/{transfer}/{profile}/{left_out}/{learnt}.ncm",
    params:
        training=lambda wildcards: MODELS[wildcards.transfer.replace("transfer", "models")]["training"],
        data=lambda wildcards, input: data_of(input),
    resources:
        mem_mb=memory.of_rows,
    shell:
        "{PROGRAMS}/train-detector --profile={wildcards.profile} {params.training} {params.data} --out={output}"


rule adapt_to_family:
    input:
        model="results/{transfer}/{profile}/{left_out}/never-seen.ncm",
        shards=shards_inside("train"),
    output:
        "results/{transfer}/{profile}/{left_out}/{known}.ncm",
    params:
        known=lambda wildcards: TRANSFERS[wildcards.transfer]["known"][wildcards.known],
        data=lambda wildcards, input: data_of(input.shards),
    resources:
        mem_mb=memory.of_rows,
    shell:
        "{PROGRAMS}/adapt-detector --model={input.model} {params.known} {params.data} --out={output}"


rule learnt_from_all_families:
    input:
        lambda wildcards: f"{models_at_home(wildcards)}/{wildcards.profile}.ncm",
    output:
        "results/{transfer}/{profile}/{left_out}/all-families.ncm",
    shell:
        "cp {input} {output}"


rule score_transfer:
    input:
        model="results/{transfer}/{profile}/{left_out}/{way}.ncm",
        shards=shards_inside("validation"),
    output:
        scores="results/{transfer}/{profile}/{left_out}/{way}.h5",
    params:
        data=lambda wildcards, input: data_of(input.shards),
    resources:
        mem_mb=memory.of_rows,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} --split=validation --replicates=0 {params.data}"
        " --out=results/{wildcards.transfer}/{wildcards.profile}/{wildcards.left_out}/{wildcards.way}"
        " --scores={output.scores}"


def healthy_settings(wildcards):
    return TRANSFERS[wildcards.transfer]["healthy"]


def quiet_runs(settings):
    """By the name of a folder the condition that its run is in, and its options."""
    conditions = {name: options for name, options in settings["conditions"].items() if options is not None}
    return {
        re.sub("[^a-z0-9]+", "-", name): (name, f"{settings['options']} {options}") for name, options in conditions.items()
    }


rule record_healthy:
    output:
        "results/{transfer}/healthy/{quiet}/recording/observations.csv",
    params:
        build=BUILD,
        options=lambda wildcards: quiet_runs(healthy_settings(wildcards))[wildcards.quiet][1],
        duration=lambda wildcards: healthy_settings(wildcards)["record_s"],
        seed=lambda wildcards: healthy_settings(wildcards)["first_seed"],
        folder=folder_of_output,
    shell:
        "{SIMULATE} {params.options} --observations --duration={params.duration}s"
        " --RngRun={params.seed} --out={params.folder}"


rule adapt_to_healthy:
    input:
        model="models/{profile}.ncm",
        recording="results/{transfer}/healthy/{quiet}/recording/observations.csv",
    output:
        "results/{transfer}/healthy/{quiet}/{profile}.ncm",
    params:
        folder=lambda wildcards, input: os.path.dirname(input.recording),
    shell:
        "{PROGRAMS}/adapt-detector --model={input.model} --known=healthy --data={params.folder} --out={output}"


rule judge_healthy:
    input:
        expand("results/{{transfer}}/healthy/{{quiet}}/{profile}.ncm", profile=["core", "witness", "vitals"]),
    output:
        named="results/{transfer}/healthy/{quiet}/named.csv",
    params:
        settings=healthy_settings,
        options=lambda wildcards: quiet_runs(healthy_settings(wildcards))[wildcards.quiet][1],
        programs=PROGRAMS,
    script:
        "healthy.py"


rule transfer_table:
    input:
        scores=scores_of_transfer,
        named=lambda wildcards: expand(
            "results/{transfer}/healthy/{quiet}/named.csv",
            transfer=wildcards.transfer,
            quiet=quiet_runs(healthy_settings(wildcards)),
        ),
    output:
        table="results/{transfer}/transfer.csv",
        healthy="results/{transfer}/healthy.csv",
        pages="results/{transfer}/tables.md",
    params:
        conditions=lambda wildcards: [name for name, _ in quiet_runs(healthy_settings(wildcards)).values()],
    script:
        "table.py"


rule plot_transfer:
    input:
        table="results/{transfer}/transfer.csv",
    output:
        picture="results/{transfer}/transfer_performance.png",
    script:
        "plot.py"
