"""How often detectors name a class in a run without faults, as shipped and adapted to a healthy
recording of the same network: named.csv."""

import subprocess
import tempfile
from pathlib import Path

import pandas as pd

from neural_consensus.programs import IN_BULK
from neural_consensus.texts import labels_of
from workflow.shared.named import named_in

settings = snakemake.params.settings  # noqa: F821
models = {(Path(path).stem, adapted): path for path in snakemake.input for adapted, path in ((0, f"models/{Path(path).name}"), (1, path))}  # noqa: F821
detectors = {
    f"neural:model={path},false-alarms={promised}": (profile, adapted, promised)
    for (profile, adapted), path in models.items()
    for promised in settings["false_alarms"]
}
seconds = settings["judge_s"]
with tempfile.TemporaryDirectory() as folder:
    command = [f"{snakemake.params.programs}/consensus-scenario", *IN_BULK, *snakemake.params.options.split()]  # noqa: F821
    command += [f"--duration={seconds}s", f"--RngRun={settings['first_seed'] + 1}", f"--out={folder}"]
    subprocess.run([*command, *(f"--detector={text}" for text in detectors)], check=True)
    verdicts = pd.read_csv(f"{folder}/verdicts.csv", usecols=["time_s", "class", "detector", "observer", "target"])
counts = named_in(verdicts, settings["warmup_s"]).groupby("detector")["count"].sum()
hours = (seconds - settings["warmup_s"]) / 3600 * verdicts.observer.nunique()
rows = [
    {"profile": profile, "adapted": adapted, "promised": promised, "node_hours": hours, "count": counts.get(label, 0)}
    for label, text in labels_of(detectors).items()
    for profile, adapted, promised in [detectors[text]]
]
pd.DataFrame(rows).to_csv(snakemake.output.named, index=False, float_format="%.4f")  # noqa: F821
