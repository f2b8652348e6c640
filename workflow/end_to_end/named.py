"""How long clients wait for a write in the scenarios that people know, with a policy in place of their
timeouts."""

import json
import re
import tempfile
from pathlib import Path

from neural_consensus.texts import seconds
from workflow.end_to_end.measure import elections_in, longest_pause, rows_of
from workflow.end_to_end.plan import policy_options
from workflow.end_to_end.simulate import chosen_in, run


def story_options(story, policy, settings, chosen):
    """What consensus-scenario is told for the file of a scenario with a policy."""
    network = re.search(r"^topology *= *(\S+)", Path(story).read_text(), re.MULTILINE)[1]
    return [
        f"--config={story}",
        f"--ns3::RaftClientApplication::RetryTimeout={settings['patience_s'][network]}s",
        *policy_options(settings, policy, chosen_in(chosen, network)),
    ]


def wait_for_writes(folder):
    """From the first fault on: the longest time without an answered write, and how often the lead changed."""
    start = min(float(row["start_s"]) for row in rows_of(f"{folder}/faults.csv"))
    end = seconds(json.loads((Path(folder) / "summary.json").read_text())["options"]["duration"])
    operations = map(json.loads, (Path(folder) / "history.ndjson").read_text().splitlines())
    answers = sorted(each["ret"] for each in operations if each["op"] == "put" and each["ret"] >= 0)
    begin, until = longest_pause(answers, start, end)
    changes = sum(time > start for time, _, _ in elections_in(rows_of(f"{folder}/roles.csv")))
    return {"pause_s": round(until - begin, 4), "changes": changes}


def main(snakemake):
    params, results = snakemake.params, {}
    for story in snakemake.input.stories:
        options = story_options(story, params.policy, params.settings, snakemake.input.setting)
        for seed in range(1, params.runs + 1):
            with tempfile.TemporaryDirectory(prefix="end-to-end-") as folder:
                run(params.program, options, seed, folder)
                results.setdefault(Path(story).stem, []).append(wait_for_writes(folder))
    Path(snakemake.output[0]).write_text(json.dumps(results))


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
