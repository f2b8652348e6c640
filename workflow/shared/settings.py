"""From the settings of a study to what it runs."""

import copy

PERIOD_S = 0.1  # of heartbeats, in which some studies count their warm-up


def sizes_of(config, study):
    """The settings of a study, and of STUDY_smoke: the same with some of them changed."""
    small = f"{study}_smoke"
    return {
        study: numbers_in(config[study]),
        small: numbers_in(overlaid(config[study], config[small])),
    }


def overlaid(base, changes):
    """The settings `base` with `changes` to some of them, however deep."""
    result = copy.deepcopy(base)
    for name, value in changes.items():
        inner = result.get(name)
        result[name] = overlaid(inner, value) if isinstance(inner, dict) and isinstance(value, dict) else value
    return result


def numbers_in(settings):
    """The settings with numbers for texts that are one: the command line knows only texts."""
    if isinstance(settings, dict):
        return {name: numbers_in(value) for name, value in settings.items()}
    if isinstance(settings, list):
        return [numbers_in(value) for value in settings]
    for number in (int, float):
        try:
            return number(settings) if isinstance(settings, str) else settings
        except ValueError:
            pass
    return settings


def families_of(settings):
    """The families of the catalogue that are asked for."""
    catalogue = settings["catalogue"]
    names = list(catalogue) if settings["families"] == "all" else list(settings["families"])
    for name in names:
        if name not in catalogue:
            raise ValueError(f"family {name}: expected one of {', '.join(catalogue)}")
    numbers = [family["number"] for family in catalogue.values()]
    if len(set(numbers)) < len(numbers):
        raise ValueError("catalogue: expected another number for each family")
    return names
