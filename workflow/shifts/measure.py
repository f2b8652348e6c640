"""What the shipped detectors name right in one condition: F1 of each on the same runs."""

import json
import subprocess
import tempfile
from pathlib import Path

from neural_consensus.programs import IN_BULK
from workflow.models.card import scores_of
from workflow.shared.windows import PROFILES


def main(program, evaluator, options, seeds, out):
    found = {}
    with tempfile.TemporaryDirectory(prefix="shifts-") as folder:
        for family, own in seeds.items():
            for seed in own:
                given = [*options, f"--topology={family}", f"--RngRun={seed}", f"--out={folder}/runs/{family}-{seed}"]
                subprocess.run([program, *IN_BULK, *given], check=True)
        for profile in PROFILES:
            model = [f"--model=models/{profile}.ncm", f"--data={folder}/runs", f"--out={folder}/{profile}"]
            subprocess.run([evaluator, *model], check=True, stdout=subprocess.DEVNULL)
            scores = json.loads((Path(folder) / profile / "evaluation.json").read_text())
            parts = {"network": scores["identifiable"]["window"], "oracle": scores["oracle"]["identifiable"]["window"]}
            found[profile] = {who: scores_of(part) for who, part in parts.items()}
    Path(out).write_text(json.dumps(found, indent=1))


main(**snakemake.params, out=snakemake.output[0])  # noqa: F821
