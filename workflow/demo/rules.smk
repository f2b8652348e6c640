# One live scenario under the shipped detector, which scripts/demo.sh runs. smoke is the same in small.


configfile: "workflow/demo/settings.yaml"


DEMO = config["demo"]


wildcard_constraints:
    size="|".join(DEMO["sizes"]),


def demo_size(wildcards):
    return DEMO["sizes"][wildcards.size]


def results_of_demo(size):
    return [f"results/{size}/timeline.png", f"results/{size}/detection.csv"]


rule demo:
    input:
        results_of_demo("demo"),


rule smoke:
    input:
        results_of_demo("smoke"),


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
        "results/{size}/live/incidents.csv",
        "results/{size}/live/incident-spells.csv",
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
    shell:
        "{sys.executable} -m neural_consensus.detection_table results/{wildcards.size}"


rule plot_timeline:
    input:
        summary="results/{size}/live/summary.json",
        faults="results/{size}/live/faults.csv",
        roles="results/{size}/live/roles.csv",
        suspicions="results/{size}/live/suspicions.csv",
        verdicts="results/{size}/live/verdicts.csv",
        incidents="results/{size}/live/incidents.csv",
        spells="results/{size}/live/incident-spells.csv",
    output:
        picture="results/{size}/timeline.png",
    script:
        "../../python/neural_consensus/plot_timeline.py"
