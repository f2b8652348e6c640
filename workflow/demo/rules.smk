# One live scenario under the shipped detector, and how a detector is made: simulate -> train -> evaluate
# -> plot. scripts/demo.sh runs them. smoke is the same in small, to check that everything runs.


configfile: "workflow/demo/settings.yaml"


DEMO = config["demo"]


wildcard_constraints:
    size="|".join(DEMO["sizes"]),


def demo_size(wildcards):
    return DEMO["sizes"][wildcards.size]


def demo_runs(set_name):
    """Files of the runs of a set. No seed is used twice, as it is the faults that follow from it."""

    def files(wildcards):
        size = demo_size(wildcards)
        first = {"train": 1, "test": 1001}[set_name]
        return [
            f"results/{wildcards.size}/runs/{set_name}/{family}-{10_000 * place + first + number}/observations.csv"
            for place, family in enumerate(DEMO["families"])
            if family in size["families"]
            for number in range(size[f"{set_name}_seeds"])
        ]

    return files


def results_of_demo(size):
    return [f"results/{size}/timeline.png", f"results/{size}/detection.csv"]


def results_of_demo_training(size):
    names = ["training_history.png", "confusion_matrix.png", "evaluation/metrics.csv"]
    return [f"results/{size}/{name}" for name in names]


rule demo:
    input:
        results_of_demo("demo"),


rule demo_training:
    input:
        results_of_demo_training("demo"),


rule smoke:
    input:
        results_of_demo("smoke"),


rule smoke_training:
    input:
        results_of_demo_training("smoke"),


# Training runs come first, so that one core can train while the other simulates the test runs.
rule simulate_train:
    output:
        "results/{size}/runs/train/{family}-{seed}/observations.csv",
        "results/{size}/runs/train/{family}-{seed}/labels.csv",
    params:
        build=BUILD,
        network=lambda wildcards: DEMO["families"][wildcards.family],
        faults=DEMO["faults"],
        duration=lambda wildcards: demo_size(wildcards)["duration"],
        folder=folder_of_output,
    wildcard_constraints:
        family="|".join(DEMO["families"]),
    priority: 1
    shell:
        "{SIMULATE} {params.network} --duration={params.duration}"
        " {params.faults} --observations --RngRun={wildcards.seed} --out={params.folder}"


use rule simulate_train as simulate_test with:
    output:
        "results/{size}/runs/test/{family}-{seed}/observations.csv",
        "results/{size}/runs/test/{family}-{seed}/labels.csv",
    priority: 0


rule train:
    input:
        runs=demo_runs("train"),
        settings=lambda wildcards: demo_size(wildcards)["training"],
    output:
        model="results/{size}/detector.ncm",
        history="results/{size}/training_history.csv",
    params:
        build=BUILD,
    priority: 2
    shell:
        "{PROGRAMS}/train-detector --config={input.settings}"
        " --data=results/{wildcards.size}/runs/train"
        " --out={output.model} --history={output.history}"


rule evaluate:
    input:
        runs=demo_runs("test"),
        model="results/{size}/detector.ncm",
    output:
        "results/{size}/evaluation/confusion_matrix.csv",
        "results/{size}/evaluation/metrics.csv",
        "results/{size}/evaluation/evaluation.json",
    params:
        build=BUILD,
        folder=folder_of_output,
    shell:
        "{PROGRAMS}/evaluate-detector --model={input.model}"
        " --data=results/{wildcards.size}/runs/test --out={params.folder}"


rule live:
    input:
        scenario=lambda wildcards: demo_size(wildcards)["live"],
        model="models/vitals.ncm", # that the scenario asks for by its profile
    output:
        "results/{size}/live/summary.json",
        "results/{size}/live/faults.csv",
        "results/{size}/live/roles.csv",
        "results/{size}/live/suspicions.csv",
        "results/{size}/live/verdicts.csv",
    params:
        build=BUILD,
        folder=folder_of_output,
    shell:
        "{SIMULATE} --config={input.scenario} --out={params.folder}"


rule detection_table:
    input:
        summary="results/{size}/live/summary.json",
    output:
        table="results/{size}/detection.csv",
        text="results/{size}/detection.txt",
    script:
        "detection_table.py"


rule plot_history:
    input:
        history="results/{size}/training_history.csv",
    output:
        picture="results/{size}/training_history.png",
    script:
        "plot_history.py"


rule plot_confusion:
    input:
        counts="results/{size}/evaluation/confusion_matrix.csv",
        evaluation="results/{size}/evaluation/evaluation.json",
    output:
        picture="results/{size}/confusion_matrix.png",
    script:
        "plot_confusion.py"


rule plot_timeline:
    input:
        summary="results/{size}/live/summary.json",
        faults="results/{size}/live/faults.csv",
        roles="results/{size}/live/roles.csv",
        suspicions="results/{size}/live/suspicions.csv",
        verdicts="results/{size}/live/verdicts.csv",
    output:
        picture="results/{size}/timeline.png",
    script:
        "../shared/plot_timeline.py"
