# Random clusters with and without --act-on=neural, and those that it harms most: scripts/workflow.sh harm.
# harm_smoke is the same with a few small clusters.


configfile: "workflow/harm/settings.yaml"


HARM = {size: overlaid(GENERATOR, own) for size, own in sizes_of(config, "harm").items()}


wildcard_constraints:
    harm="|".join(HARM),
    harm_first=r"\d+",


def harm_batch(wildcards):
    settings, first = HARM[wildcards.harm], int(wildcards.harm_first)
    return list(range(first, min(first + settings["batch"], settings["clusters"])))


rule harm:
    input:
        "results/harm/harm.png",


rule harm_smoke:
    input:
        "results/harm_smoke/harm.png",


rule compare_acting:
    output:
        table="results/{harm}/batches/{harm_first}.csv",
    params:
        build=BUILD,
        settings=lambda wildcards: HARM[wildcards.harm],
        numbers=harm_batch,
    script:
        "compare.py"


rule report_harm:
    input:
        lambda wildcards: [
            f"results/{wildcards.harm}/batches/{first}.csv"
            for first in range(0, HARM[wildcards.harm]["clusters"], HARM[wildcards.harm]["batch"])
        ],
    output:
        clusters="results/{harm}/clusters.csv",
        tables="results/{harm}/tables.md",
        picture="results/{harm}/harm.png",
    params:
        settings=lambda wildcards: HARM[wildcards.harm],
    script:
        "report.py"
