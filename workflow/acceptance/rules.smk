# Whether new models reach their goals, and are no worse than the shipped ones: scripts/workflow.sh acceptance.
# The target `models` ends with it.


configfile: "workflow/acceptance/settings.yaml"


ACCEPTANCES = sizes_of(config, "acceptance")
ACCEPTED_MODELS = {"neural": "vitals.ncm", "lstm": "lstm-vitals.ncm"}


wildcard_constraints:
    acceptance="|".join(ACCEPTANCES),
    accepted="|".join(ACCEPTED_MODELS),


def model_to_accept(side):
    return lambda wildcards: f"{ACCEPTANCES[wildcards.acceptance][side]}/{ACCEPTED_MODELS[wildcards.accepted]}"


def scores_to_accept(wildcards):
    runs = ACCEPTANCES[wildcards.acceptance]["runs"]
    return [f"results/{wildcards.acceptance}/{name}.csv" for name in ACCEPTED_MODELS if runs[name] > 0]


rule acceptance:
    input:
        "results/acceptance/tables.md",


rule acceptance_smoke:
    input:
        "results/acceptance_smoke/tables.md",


rule measure_acceptance:
    input:
        new=model_to_accept("new"),
        shipped=model_to_accept("shipped"),
    output:
        scores="results/{acceptance}/{accepted}.csv",
    params:
        build=BUILD,
        settings=lambda wildcards: ACCEPTANCES[wildcards.acceptance],
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "runs.py"


rule report_acceptance:
    input:
        scores_to_accept,
    output:
        tables="results/{acceptance}/tables.md",
    script:
        "report.py"
