"""Which runs the study is made of, and which detectors watch them. As a program it names these as
options of consensus-scenario: plan.py CHOSEN SETTINGS
"""

import json
import sys

import pandas as pd

FAULTS = "blackout"  # the sweep whose runs have some


def with_conditions(settings):
    """The settings with a catalogue of conditions, each a network at a level, as other studies have
    one of families. What is null is left out."""
    catalogue, number = {}, 0
    for sweep, parts in settings["sweeps"].items():
        for network, options in parts["networks"].items():
            for level, more in parts["levels"].items():
                number += 1
                if options is not None and more is not None:
                    catalogue[f"{sweep}-{number}"] = {
                        "number": number, "network": f"{options} {more}".strip(),
                        "sweep": sweep, "topology": network, "level": level,
                    }
    return {**settings, "catalogue": catalogue}


def texts_of(chosen, settings):
    """By detector what it is called on the command line: the one setting for all families, and of a
    neural detector one for each promised rate, the first of which stands for its suspicions."""
    one = chosen[chosen.tuning == "one"].drop_duplicates("detector").set_index("detector").text
    texts = {}
    shipped = [f"neural {profile}" for profile in ("core", "witness", "vitals")]
    own = [name for name in one.index if name.startswith("neural") and name not in shipped]  # of the user
    for name in dict.fromkeys([*(name for name in settings["detectors"] if name in one or name not in shipped), *own]):
        neural = name.startswith("neural")
        texts[name] = [f"{one[name]},false-alarms={rate}" for rate in settings["false_alarms"]] if neural else [one[name]]
    return texts


if __name__ == "__main__":
    texts = texts_of(pd.read_csv(sys.argv[1]), json.loads(sys.argv[2]))
    print(" ".join(f"--detector={text}" for group in texts.values() for text in group))
