"""How detectors look and what they are called in pictures."""

NEURAL = {
    "neural core": {"colour": "#d62728", "marker": "o"},
    "neural witness": {"colour": "#d62728", "marker": "D"},
    "neural vitals": {"colour": "#8c1a1b", "marker": "s"},
}

NAMES = {
    "chen-nfd-s": "NFD-S",
    "chen-nfd-e": "NFD-E",
    "chen-nfd-e gossip=2": "NFD-E, 2 observers agree",
    "chen-nfd-e gossip=3": "NFD-E, 3 observers agree",
    "two-window": "2W-FD",
    "swim": "SWIM",
}


def look_of(detector: str) -> dict[str, str]:
    """Of a neural detector; a user's model has its initial as a marker."""
    initial = next((letter for letter in detector.removeprefix("neural ") if letter.isalnum()), "x")
    return NEURAL.get(detector, {"colour": "#7b3294", "marker": f"${initial}$"})


def name_of(detector):
    name, found, _ = detector.partition(" gossip")
    return NAMES.get(detector) or NAMES.get(name, name) + found
