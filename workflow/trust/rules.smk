# How far incidents can be trusted: scripts/workflow.sh trust. Its parts are the explanations and the confidence,
# the diagnosis at each threshold, and faults that a model was not trained on.


configfile: "workflow/trust/settings.yaml"


TRUST = sizes_of(config, "trust")
TRUST_PARTS = ["confidence", "thresholds", "unseen"]


wildcard_constraints:
    trust="|".join(TRUST),
    trust_part="|".join(TRUST_PARTS),


rule trust:
    input:
        expand("results/trust/{part}/tables.md", part=TRUST_PARTS),


rule trust_smoke:
    input:
        expand("results/trust_smoke/{part}/tables.md", part=TRUST_PARTS),


rule measure_trust:
    input:
        model="models/vitals.ncm",
        radios=lambda wildcards: [radios_of(name) for name in TRUST[wildcards.trust]["recorded"]],
    output:
        tables="results/{trust}/{trust_part}/tables.md",
    params:
        build=BUILD,
        settings=lambda wildcards: TRUST[wildcards.trust],
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "{wildcards.trust_part}.py"
