# The research plan from data to pictures: scripts/workflow.sh plan (doc/results/plan.md). It trains by the rule of
# `models`, and its live experiments are presets of compare.

PLAN_EXPERIMENTS = ["detection_speed", "false_positives", "end_to_end"]
PLAN_PICTURES = ["training_history.png", "confusion_matrix.png", "detection_latency.png", "transfer_performance.png"]


wildcard_constraints:
    plan="|".join(PLANS),
    plan_set="|".join(plan_settings.SETS),
    plan_model="|".join(plan_settings.MODELS),
    plan_adapted="|".join(plan_settings.ADAPTED),
    plan_step=r"\d+",


def plan_runs(runs):
    return lambda wildcards: [
        f"results/{wildcards.plan}/runs/{runs}/{step}" for step, _ in enumerate(plan_settings.steps_of(PLANS[wildcards.plan], runs))
    ]


def plan_data(wildcards, input):
    return " ".join(f"--data={path}" for path in input.runs)


def results_of_plan(plan):
    return [f"results/{plan}/{name}" for name in (*PLAN_PICTURES, "tables.md")]


rule plan:
    input:
        results_of_plan("plan"),


rule plan_smoke:
    input:
        results_of_plan("plan_smoke"),


rule plan_simulate:
    output:
        folder=directory("results/{plan}/runs/{plan_set}/{plan_step}"),
    params:
        build=BUILD,
        options=lambda wildcards: plan_settings.options_of(PLANS[wildcards.plan], wildcards.plan_set),
        seeds=lambda wildcards: plan_settings.steps_of(PLANS[wildcards.plan], wildcards.plan_set)[int(wildcards.plan_step)],
    shell:
        "for seed in {params.seeds}; do"
        " {SIMULATE} {params.options} --observations --RngRun=$seed --out={output.folder}/$seed; done"


# All else can run while the LSTM trains, which takes longest.
use rule train_model as plan_train with:
    input:
        runs=plan_runs("train"),
    output:
        model="results/{plan}/models/{plan_model}.ncm",
        history="results/{plan}/models/{plan_model}.csv",
    params:
        training=lambda wildcards: plan_settings.training_of(PLANS[wildcards.plan], wildcards.plan_model, from_few=False),
        data=plan_data,
    priority: 2


use rule train_model as plan_train_from_few with:
    input:
        runs=plan_runs("few"),
    output:
        model="results/{plan}/models/{plan_model}-scratch.ncm",
        history="results/{plan}/models/{plan_model}-scratch.csv",
    params:
        training=lambda wildcards: plan_settings.training_of(PLANS[wildcards.plan], wildcards.plan_model, from_few=True),
        data=plan_data,


rule plan_adapt:
    input:
        model="results/{plan}/models/{plan_model}.ncm",
        runs=lambda wildcards: plan_runs("healthy" if wildcards.plan_adapted == "healthy" else "few")(wildcards),
        rehearsed="results/{plan}/runs/train/0",
    output:
        "results/{plan}/models/{plan_model}-{plan_adapted}.ncm",
    params:
        known=lambda wildcards: plan_settings.adaptation_of(PLANS[wildcards.plan], wildcards.plan_model, wildcards.plan_adapted),
        data=plan_data,
    priority: 1
    resources:
        mem_mb=memory.of_rows,
    shell:
        "{PROGRAMS}/adapt-detector --model={input.model} {params.known} {params.data}"
        " --rehearse={input.rehearsed} --out={output}"


rule plan_evaluate:
    input:
        model=lambda wildcards: (
            plan_settings.SHIPPED if wildcards.scored == "core" else f"results/{wildcards.plan}/models/{wildcards.scored}.ncm"
        ),
        runs=lambda wildcards: plan_runs(wildcards.plan_set)(wildcards),
    output:
        "results/{plan}/scores/{plan_set}/{scored}/evaluation.json",
    params:
        data=plan_data,
        folder=folder_of_output,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model} {params.data} --out={params.folder}"


def plan_scores(wildcards):
    """By model, and by what it has seen of the other network or `home`, the file with its scores."""
    path = f"results/{wildcards.plan}/scores/{{}}/{{}}/evaluation.json".format
    ways = {model: plan_settings.WAYS for model in plan_settings.MODELS} | {"core": ["unchanged"]}
    return {
        model: {"home": path("test", model)}
        | {way: path("other-test", model if way == "unchanged" else f"{model}-{way}") for way in own}
        for model, own in ways.items()
    }


rule plan_experiments:
    input:
        plan_settings.SHIPPED,
        expand("results/{{plan}}/models/{model}.ncm", model=plan_settings.MODELS),
    output:
        expand("results/{{plan}}/{name}/compare.csv", name=PLAN_EXPERIMENTS),
    params:
        build=BUILD,
        settings=lambda wildcards: PLANS[wildcards.plan],
        detectors=lambda wildcards: plan_settings.detectors_of(wildcards.plan, PLANS[wildcards.plan]),
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "experiments.py"


rule plan_report:
    input:
        lambda wildcards: [path for paths in plan_scores(wildcards).values() for path in paths.values()],
        histories=expand("results/{{plan}}/models/{model}.csv", model=plan_settings.MODELS),
        experiments=rules.plan_experiments.output,
    output:
        **{name.partition(".")[0]: f"results/{{plan}}/{name}" for name in (*PLAN_PICTURES, "tables.md")},
    params:
        settings=lambda wildcards: PLANS[wildcards.plan],
        scores=plan_scores,
    script:
        "report.py"
