"""Runs consensus-scenario with each seed and keeps what was measured: the runs themselves are large."""

import json
import subprocess
import tempfile
from pathlib import Path

from neural_consensus.programs import IN_BULK
from workflow.end_to_end.measure import agreements, crashes_in, measure, rows_of
from workflow.end_to_end.plan import detectors_in, live_in, policy_options


def run(program, options, seed, folder):
    subprocess.run([program, *IN_BULK, *options, f"--RngRun={seed}", f"--out={folder}"], check=True)


def watched(folder, begin, end):
    """By detector: how often a majority suspected a server that was healthy, of those that might have
    led, and the times from a crash to a majority's suspicion, with nothing where there was none."""
    summary = json.loads((Path(folder) / "summary.json").read_text())
    crashes = crashes_in(rows_of(f"{folder}/faults.csv"))
    found = {name: {"wrong": 0, "times": []} for name in summary["detectors"]}
    agreed = agreements(rows_of(f"{folder}/suspicions.csv"))
    for (detector, _), stretches in agreed.items():
        found[detector]["wrong"] += sum(start < end and until > begin for start, until in stretches)
    for detector, figures in found.items():
        for start, over, victim in crashes:
            times = [begin - start for begin, _ in agreed.get((detector, victim), []) if start <= begin < over]
            figures["times"].append(times[0] if times else None)
    return {"hours": int(summary["options"]["nodes"]) * (end - begin) / 3600, "detectors": found}


def chosen_in(path, family):
    """The setting of each detector, by name."""
    return {row["detector"]: row["text"] for row in rows_of(path) if row["family"] == family}


def policy_in(snakemake):
    """Options of the policy that a rule asks for, once its detector or its timeout is chosen."""
    params, setting = snakemake.params, snakemake.input.setting
    if "timeout" in params.policy:
        timeout_s = json.loads(Path(setting).read_text())["timeout_s"]
        return policy_options(params.settings, params.policy, {}, timeout_s)
    return policy_options(params.settings, params.policy, chosen_in(setting, snakemake.wildcards.place))


def each_fault(snakemake, look):
    """By the name of each fault what `look` finds in the folder of each run with it. {leader} in the options
    is the number of another server in each run."""
    params, results = snakemake.params, {}
    servers = int(dict(option.partition("=")[::2] for option in params.options)["--nodes"])
    for name, fault in params.run["faults"].items():
        fault = f"--fault={fault.format(start=params.run['from_s'])}"
        for number, seed in enumerate(params.seeds):
            options = [option.format(leader=1 + number % servers) for option in params.options]
            with tempfile.TemporaryDirectory(prefix="end-to-end-") as folder:
                run(params.program, [*options, fault, *policy_in(snakemake)], seed, folder)
                results.setdefault(name, []).append(look(folder, params.run["healthy_s"]))
    Path(snakemake.output[0]).write_text(json.dumps(results))


def main(snakemake):
    params, options = snakemake.params, snakemake.params.options
    if "policy" in params.keys():
        options = options + policy_in(snakemake)
    elif "chosen" in snakemake.input.keys():
        chosen = chosen_in(snakemake.input.chosen, snakemake.wildcards.place)
        options = options + detectors_in(live_in(params.settings, chosen))
    results = []
    for seed in params.seeds:
        with tempfile.TemporaryDirectory(prefix="end-to-end-") as folder:
            run(params.program, options, seed, folder)
            if "healthy" in params.keys():
                results.append({"seed": seed, **watched(folder, *params.healthy)})
            else:
                figures, crashes = measure(folder, params.begin)
                results.append({"seed": seed, **figures, "crashes": crashes})
    Path(snakemake.output[0]).write_text(json.dumps(results, indent=1))


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
