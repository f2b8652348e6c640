"""Runs consensus-scenario with each seed and keeps what was measured: the runs themselves are large."""

import json
import subprocess
import tempfile
from pathlib import Path

from neural_consensus.programs import IN_BULK
from workflow.end_to_end.measure import measure, rows_of
from workflow.end_to_end.plan import policy_options


def run(program, options, seed, folder):
    subprocess.run([program, *IN_BULK, *options, f"--RngRun={seed}", f"--out={folder}"], check=True)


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
    params, results = snakemake.params, []
    for seed in params.seeds:
        with tempfile.TemporaryDirectory(prefix="end-to-end-") as folder:
            run(params.program, params.options + policy_in(snakemake), seed, folder)
            results.append({"seed": seed, **measure(folder, params.begin)})
    Path(snakemake.output[0]).write_text(json.dumps(results, indent=1))


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
