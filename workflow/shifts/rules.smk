# An older study: workflow/targets.txt has the command that gives today's result.
# How well the shipped detectors name what is wrong where something is not as they learnt it:
# scripts/workflow.sh shifts. shifts_smoke is the same with little of each.


configfile: "workflow/shifts/settings.yaml"


def with_measured(settings):
    """The settings with the conditions that are asked for."""
    measured = settings["conditions"] if settings["measured"] == "all" else settings["measured"]
    return {**settings, "conditions": {name: settings["conditions"][name] for name in measured}}


SHIFTS = {size: with_measured(settings) for size, settings in sizes_of(config, "shifts").items()}


wildcard_constraints:
    shifts="|".join(SHIFTS),
    number=r"\d+",


def shift_seeds(settings):
    """The same in all conditions."""
    first = settings["first_seed"]
    return {
        family: [first + 1000 * place + run for run in range(settings["runs"])]
        for place, family in enumerate(settings["families"])
    }


rule shifts:
    input:
        "results/shifts/tables.md",


rule shifts_smoke:
    input:
        "results/shifts_smoke/tables.md",


rule shift_measure:
    output:
        "results/{shifts}/{number}.json",
    params:
        program=f"{PROGRAMS}/consensus-scenario",
        evaluator=f"{PROGRAMS}/evaluate-detector",
        options=lambda wildcards: (
            SHIFTS[wildcards.shifts]["options"]
            + " "
            + list(SHIFTS[wildcards.shifts]["conditions"].values())[int(wildcards.number)]
        ).split(),
        seeds=lambda wildcards: shift_seeds(SHIFTS[wildcards.shifts]),
    script:
        "measure.py"


rule shift_table:
    input:
        lambda wildcards: [
            f"results/{wildcards.shifts}/{number}.json" for number in range(len(SHIFTS[wildcards.shifts]["conditions"]))
        ],
    output:
        table="results/{shifts}/shifts.csv",
        tables="results/{shifts}/tables.md",
    params:
        conditions=lambda wildcards: list(SHIFTS[wildcards.shifts]["conditions"]),
    script:
        "table.py"
