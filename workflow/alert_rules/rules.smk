# Tunes the alert rules to as many baseless incidents as the model has: scripts/workflow.sh alert_rules.
# It tries a grid, chooses a point for each cause, and then scores that setting as a whole.


configfile: "workflow/alert_rules/settings.yaml"


ALERT_RULES = sizes_of(config, "alert_rules")


wildcard_constraints:
    alert_rules="|".join(ALERT_RULES),


def runs_for_alert_rules(wildcards):
    settings = ALERT_RULES[wildcards.alert_rules]
    names = names_of_runs(settings["corpus"], ["validation"], WITH_FAULTS["parts"])
    runs = {name: CORPUS_RUNS[settings["corpus"]][name]["options"] for name in names}
    return {name: options for name, options in runs.items() if not re.search(settings["left_out"], options)}


rule alert_rules:
    input:
        "results/alert_rules/tables.md",


rule alert_rules_smoke:
    input:
        "results/alert_rules_smoke/tables.md",


rule tune_alert_rules:
    input:
        lambda wildcards: corpus_plan.radios_in(" ".join(runs_for_alert_rules(wildcards).values()).split()),
    output:
        tables="results/{alert_rules}/tables.md",
        grid="results/{alert_rules}/grid.csv",
    params:
        build=BUILD,
        settings=lambda wildcards: ALERT_RULES[wildcards.alert_rules],
        runs=runs_for_alert_rules,
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "tune.py"
