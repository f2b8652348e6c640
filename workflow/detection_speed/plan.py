"""Which detectors the study compares, and in which networks."""

import hashlib
from pathlib import Path

from workflow.shared.deciders import SHIPPED_MODELS, keys_of
from workflow.shared import comparison


def with_networks(settings, networks):
    """The settings with these networks beside their own, all with the same margins."""
    catalogue = {**networks, **settings["catalogue"]}
    margins = {"margins_s": settings["margins_s"]}
    return {**settings, "catalogue": {name: {**network, **margins} for name, network in catalogue.items()}}


def sweeps_of(settings, family):
    """What replay-detectors tries of both leagues."""
    leagues = [comparison.sweeps_of({**settings, "detectors": settings[league]}, family) for league in ("alone", "witnesses")]
    return [sweep for sweeps in leagues for detector in sweeps.values() for sweep in detector]


def neural_texts(settings):
    """By what each model is called with each value, how slow that makes it among its own."""
    return {
        f"neural:model={own['model']},{own['key']}={value}": place
        for own in settings["neural"].values()
        for place, value in enumerate(own["values"])
    }


def made_models(settings: dict) -> list[str]:
    """Those that the workflow may still have to train."""
    return [own["model"] for own in settings["neural"].values() if own["model"].startswith("results/")]


def digests_of(settings):
    """Other models are other detectors, whatever their files are called."""
    given = {name: own["model"] for name, own in settings["neural"].items() if own["model"] not in made_models(settings)}
    return {name: hashlib.sha256(Path(model).read_bytes()).hexdigest() for name, model in given.items()}


def name_of(text):
    """What a detector is called in tables, whatever its setting."""
    name, keys = text.partition(":")[0], keys_of(text)
    if name == "neural":
        return f"neural {Path(keys['model']).stem}"
    return f"{name} gossip" if "gossip" in keys else name


def neural_names(settings: dict) -> dict[str, str]:
    """By the file of each model what tables call it. A user's model never gets the name of a shipped one."""
    names = {}
    for name, own in settings["neural"].items():
        is_borrowed = f"models/{name}.ncm" in SHIPPED_MODELS - {own["model"]}
        names[own["model"]] = f"neural {own['model'] if is_borrowed else name}"
    return names


def league_of(name):
    """Whether a detector lives on one observer's heartbeats or hears others, too."""
    return "witnesses" if name.endswith(" gossip") or name in ("swim", "neural witness", "neural vitals") else "alone"


def live_in(chosen, family):
    """All that was chosen for a family, each once."""
    return list(dict.fromkeys(chosen[chosen.family == family].text))
