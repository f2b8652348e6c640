# How often detectors suspect or accuse healthy peers, with the settings that detection_speed chose:
# scripts/workflow.sh false_positives. With _smoke it goes through every step in a minute or two.

import json

from workflow.false_positives import plan as false_plan
from workflow.shared import comparison


configfile: "workflow/false_positives/settings.yaml"


FALSE = sizes_of(config, "false_positives")
with refusing():
    FALSE |= {
        f"{name}/false_positives": plan_settings.false_positives_of(
            plan, FALSE["false_positives"], SPEEDS["detection_speed"]["catalogue"]
        )
        for name, plan in PLANS.items()
    }
FALSE = {size: false_plan.with_conditions(settings) for size, settings in FALSE.items()}


wildcard_constraints:
    false="|".join(FALSE),
    condition="|".join({name: None for settings in FALSE.values() for name in settings["catalogue"]}),


def false_settings(wildcards):
    return FALSE[wildcards.false]


def false_split(condition):
    return "times" if condition.startswith(false_plan.FAULTS) else "test"


def false_runs(wildcards):
    """By condition the folders of its runs."""
    settings = false_settings(wildcards)
    return {
        condition: [
            f"results/{wildcards.false}/runs/{condition}-{seed}"
            for seed in comparison.seeds_of(settings, condition, false_split(condition))
        ]
        for condition in settings["catalogue"]
    }


def results_of_false(false):
    return [f"results/{false}/{name}" for name in ("false_positives.png", "false_positives.csv", "tables.md")]


rule false_positives:
    input:
        results_of_false("false_positives"),


rule false_positives_smoke:
    input:
        results_of_false("false_positives_smoke"),


rule false_detectors:
    input:
        chosen=lambda wildcards: f"results/{wildcards.false.replace('false_positives', 'detection_speed')}/chosen.csv",
    output:
        "results/{false}/detectors.txt",
    params:
        detectors=lambda wildcards: json.dumps(
            {key: false_settings(wildcards)[key] for key in ("detectors", "false_alarms")}
        ),
    shell:
        "{sys.executable} -m workflow.false_positives.plan {input.chosen} {params.detectors:q} > {output}"


rule false_run:
    input:
        detectors="results/{false}/detectors.txt",
    output:
        folder=directory("results/{false}/runs/{condition}-{seed}"),
    params:
        build=BUILD,
        options=lambda wildcards: comparison.options_of(
            false_settings(wildcards), wildcards.condition, false_split(wildcards.condition), wildcards.seed
        ),
        begin=lambda wildcards: false_settings(wildcards)["warmup"] * false_settings(wildcards)["period_s"],
    shell:
        "{SIMULATE} {params.options} $(cat {input.detectors}) --out={output.folder}"
        " && {sys.executable} -m workflow.false_positives.named {output.folder}/verdicts.csv {params.begin}"
        " {output.folder}/named.csv"
        " && cd {output.folder} && rm -f heartbeats.csv verdicts.csv labels.csv history.ndjson"


rule false_table:
    input:
        lambda wildcards: sum(false_runs(wildcards).values(), []),
        chosen=lambda wildcards: f"results/{wildcards.false.replace('false_positives', 'detection_speed')}/chosen.csv",
    output:
        mistakes="results/{false}/false_positives.csv",
        named="results/{false}/named.csv",
        blackout="results/{false}/blackout.csv",
        tables="results/{false}/tables.md",
    params:
        settings=false_settings,
        found=false_runs,
    script:
        "table.py"


rule plot_false:
    input:
        mistakes="results/{false}/false_positives.csv",
        named="results/{false}/named.csv",
        blackout="results/{false}/blackout.csv",
        chosen=lambda wildcards: f"results/{wildcards.false.replace('false_positives', 'detection_speed')}/chosen.csv",
    output:
        picture="results/{false}/false_positives.png",
    script:
        "plot.py"
