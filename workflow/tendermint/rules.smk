# Figures that Tendermint's rules make exact, beside what validators in ns-3 need: a picture and a
# table. scripts/workflow.sh tendermint

# Nothing but the network takes time.
TENDERMINT_EXACT = (
    "--protocol=tendermint --clients=0 --raft-trace --ns3::NodeDisk::MedianLatency=0s"
    " --ns3::TendermintApplication::Relay=0"
)
# 50 ms from each to each other; the first height is over when servers crash.
TENDERMINT_STAR = "--topology=star --link-delay=25ms"
TENDERMINT_RUNS = {
    "four-regions": "--topology=workflow/tendermint/four-regions.csv --nodes=4 --duration=12s",
    "thirteen-regions": "--topology=workflow/tendermint/thirteen-regions.csv --nodes=13"
    " --duration=20s",
    # The next k proposers are dead.
    **{
        f"dead-{k}": f"{TENDERMINT_STAR} --nodes=10 --duration=20s"
        + "".join(f" --fault=process-crash@500ms:node={2 + i},exact=1" for i in range(k))
        for k in range(4)
    },
    # f of 3f + 1 are silent, and one more.
    **{
        f"silent-{k}": f"{TENDERMINT_STAR} --nodes=7 --duration=30s"
        + "".join(f" --fault=process-crash@500ms:node={7 - i},exact=1" for i in range(k))
        for k in (2, 3)
    },
    **{f"messages-{n}": f"{TENDERMINT_STAR} --nodes={n} --duration=400ms" for n in (4, 7, 16, 100)},
}


wildcard_constraints:
    tendermint_run="|".join(TENDERMINT_RUNS),


rule tendermint:
    input:
        "results/tendermint/tendermint.png",
        "results/tendermint/tendermint.csv",


rule tendermint_run:
    output:
        "results/tendermint/runs/{tendermint_run}/tendermint-trace.ndjson",
        "results/tendermint/runs/{tendermint_run}/summary.json",
    params:
        build=BUILD,
        options=lambda wildcards: TENDERMINT_RUNS[wildcards.tendermint_run],
        folder=folder_of_output,
    shell:
        "{SIMULATE} {TENDERMINT_EXACT} {params.options} --out={params.folder}"


rule tendermint_picture:
    input:
        traces=expand(
            "results/tendermint/runs/{run}/tendermint-trace.ndjson", run=TENDERMINT_RUNS
        ),
    output:
        picture="results/tendermint/tendermint.png",
        table="results/tendermint/tendermint.csv",
    script:
        "figures.py"
