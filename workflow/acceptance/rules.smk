# Whether new models reach their goals, and are no worse than the shipped ones: scripts/workflow.sh acceptance.
# The target `models` ends with it. held_out does the same on the recordings that are kept for a final test.

from workflow.acceptance.trials import radios_of


configfile: "workflow/acceptance/settings.yaml"


ACCEPTANCES = sizes_of(config, "acceptance")
ACCEPTANCES["held_out"] = numbers_in(overlaid(config["acceptance"], config["held_out"]))
ACCEPTED_MODELS = {"neural": "vitals.ncm", "lstm": "lstm-vitals.ncm"}


wildcard_constraints:
    acceptance="|".join(ACCEPTANCES),
    accepted="|".join(ACCEPTED_MODELS),


def model_to_accept(side):
    return lambda wildcards: f"{ACCEPTANCES[wildcards.acceptance][side]}/{ACCEPTED_MODELS[wildcards.accepted]}"


def scores_to_accept(wildcards):
    return [f"results/{wildcards.acceptance}/{name}.csv" for name in ACCEPTANCES[wildcards.acceptance]["detectors"]]


rule acceptance:
    input:
        "results/acceptance/tables.md",


rule held_out:
    input:
        "results/held_out/tables.md",


rule acceptance_smoke:
    input:
        "results/acceptance_smoke/tables.md",


rule measure_acceptance:
    input:
        new=model_to_accept("new"),
        shipped=model_to_accept("shipped"),
        radios=lambda wildcards: [radios_of(name) for name in ACCEPTANCES[wildcards.acceptance]["recorded"]],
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
