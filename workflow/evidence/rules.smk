# What of byzantine behaviour gets proven, and is anybody proven guilty who is not? Random scenarios
# with crashes, recoveries, changes of membership and lying witnesses: scripts/workflow.sh evidence
# or, with Tendermint alone, scripts/workflow.sh evidence_tendermint

EVIDENCE_RUNS = {"evidence": 1000, "evidence_tendermint": 600}
EVIDENCE_PROTOCOLS = {"evidence": "raft", "evidence_tendermint": "tendermint"}
EVIDENCE_BATCH = 25


wildcard_constraints:
    evidence="|".join(EVIDENCE_RUNS),


rule evidence:
    input:
        "results/evidence/tables.md",


rule evidence_tendermint:
    input:
        "results/evidence_tendermint/summary.md",


rule evidence_batch:
    input:
        program=f"{PROGRAMS}/consensus-scenario",
    output:
        "results/{evidence}/batches/{first}.csv",
    params:
        protocol=lambda wildcards: EVIDENCE_PROTOCOLS[wildcards.evidence],
    wildcard_constraints:
        first=r"\d+",
    shell:
        "{sys.executable} -m workflow.evidence.runs {input.program} {params.protocol}"
        f" {{wildcards.first}} {EVIDENCE_BATCH} {{output}}"


rule evidence_table:
    input:
        lambda wildcards: expand(
            "results/{evidence}/batches/{first}.csv",
            evidence=wildcards.evidence,
            first=range(0, EVIDENCE_RUNS[wildcards.evidence], EVIDENCE_BATCH),
        ),
    output:
        "results/{evidence}/summary.md",
    shell:
        "{sys.executable} -m workflow.evidence.table {output} {input}"


rule evidence_of_both:
    input:
        expand("results/{evidence}/summary.md", evidence=EVIDENCE_RUNS),
    output:
        "results/evidence/tables.md",
    params:
        folders=expand("results/{evidence}/batches", evidence=EVIDENCE_RUNS),
    shell:
        "{sys.executable} -m workflow.evidence.beside {output} {params.folders}"
