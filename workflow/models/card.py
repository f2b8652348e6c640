"""What a shipped detector is, what it learnt from, how good it is and where it ends: a page for people."""

import hashlib
import json
from pathlib import Path
from typing import Any

from neural_consensus.model_file import header_of
from workflow.models import recipes


def number(value):
    return "" if value is None else f"{value:.3f}"


def named(corpora):
    *others, last = (f"`{name}`" for name in corpora)
    return f"{', '.join(others)} and {last}" if others else last


def scores_of(part):
    """A row: the mean of the five classes without pre-failure, then each class."""
    classes = part["classes"]
    five = [entry["f1"] for name, entry in classes.items() if name != "pre-failure" and entry["f1"] is not None]
    return [sum(five) / len(five) if five else None, *(entry["f1"] for entry in classes.values())]


def cluster_row(name: str, recipe: dict[str, Any]) -> list[str]:
    return [f"| cluster network | `adapt-detector --only=cluster --from-scratch {recipe['training']}`, on the runs of"
            f" `{recipe['corpus']}` |"] * (name in recipe["of"])


def card(model, scores, profile, settings, version):
    header = header_of(model)
    classes = list(scores["identifiable"]["window"]["classes"])
    option = {"lstm": "--detector=lstm:threshold=0.5", "lstm-vitals": "--detector=lstm"}.get(profile, f"--profile={profile}")
    training, corpora, split = recipes.training_of(settings, profile), recipes.corpora_of(settings, profile), settings["split"]
    chosen = settings["chosen_rules"].get(profile)
    but = f", but those of {named(chosen)} are chosen in `workflow/models/settings.yaml`" if chosen else ""
    radios = " Some of its runs replay recorded radios [1, 2]." * ("corpus_varied" in corpora)
    lines = [
        f"# `{profile}.ncm`",
        "",
        f"The detector for `{option}`: {len(header['features'])} features of a peer every 100 ms in, the"
        f" probabilities of six classes{' and a cause' if header.get('causes') else ''} out.",
        "",
        "| | |",
        "|---|---|",
        f"| trained on | the training runs of {named(corpora)} (corpus version {version}).{radios} |",
        f"| by | `train-detector {training}`, seed {header['seed']}, best epoch {header['best_epoch']} |",
        f"| report rules | fitted to the validation runs{but} |",
        *cluster_row(profile, settings["cluster"]),
        f"| forecast | {settings['forecast']['recipe']}{' This classifier raises the suspicions in its place.' * (profile == 'lstm')} |",
        f"| SHA-256 | `{hashlib.sha256(model).hexdigest()}` |",
        "",
        f"F1 on the {scores['runs']} {split} runs of `{corpora[0]}`, which helped to choose the epoch and the offsets of its classes."
        + ("" if profile not in ("core", "witness") else " On held-out test runs, it is lower."),
        "",
        "| windows | five classes | " + " | ".join(classes) + " |",
        "|---|" + "---:|" * (len(classes) + 1),
    ]
    for name, scope in (("all", "all"), ("identifiable", "identifiable")):
        for unit in ("window", "episode"):
            row = " | ".join(number(value) for value in scores_of(scores[scope][unit]))
            lines.append(f"| {name}, by {unit} | {row} |")
    lines += [
        "",
        '"Five classes" is the mean without *pre-failure*. "Identifiable" leaves out the moments at which its'
        ' inputs cannot tell the class. The classifier was trained on simulated faults,'
        " whose degradations are compressed in time. Its warnings of crashes to come are weak.",
        "",
        *(f"{number}. {credit}" for number, credit in enumerate(settings["forecast"]["credits"], 1)),
    ]
    return "\n".join(lines) + "\n"


if "snakemake" in globals():
    Path(snakemake.output.card).write_text(  # noqa: F821
        card(
            Path(snakemake.input.model).read_bytes(),  # noqa: F821
            json.loads(Path(snakemake.input.scores).read_text()),  # noqa: F821
            snakemake.wildcards.shipped,  # noqa: F821
            **{name: snakemake.params[name] for name in ("settings", "version")},  # noqa: F821
        )
    )
