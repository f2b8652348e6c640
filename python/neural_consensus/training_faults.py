# SPDX-License-Identifier: MIT
"""The faults that classifiers are trained on, both in pretraining and in fine-tuning."""

GAP_S = 3

# A random plan draws all strengths and lengths. These weights favour the kinds that are missed most, and the
# other kinds keep their usual weight.
WEIGHTS = {"slow-link": 12, "omission": 8, "degrade": 10, "slow-disk": 5, "slow-cpu": 4, "flapping": 2}

# Lost packets have the same symptoms as these, and an honest server must not be accused.
UNLEARNED = ("byzantine-selective", "byzantine-vote-withholding")


def dense_faults() -> list[str]:
    """The options of consensus-scenario."""
    weights = WEIGHTS | dict.fromkeys(UNLEARNED, 0)
    return ["--random-faults", f"--fault-gap={GAP_S}s",
            "--fault-weights=" + ",".join(f"{kind}:{weight}" for kind, weight in weights.items())]
