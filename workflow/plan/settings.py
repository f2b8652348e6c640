# SPDX-License-Identifier: MIT
"""From configs/default.yaml to the options of the programs, and to the settings of the studies that the plan
runs."""

from typing import Any

from workflow.shared.keys import Refusal, check_same_keys
from workflow.shared.settings import numbers_in, overlaid

Settings = dict[str, Any]

MODELS = ("lstm", "streaming")
SHIPPED = "models/core.ncm"
# By set of labelled runs, the network that it is simulated in.
SETS = {"train": "training", "test": "training", "other-test": "other", "few": "other", "healthy": "other"}
SEEDS_OF_SET = 100_000
RUNS_OF_STEP = 10
# What a model has seen of the other network, beyond nothing.
ADAPTED = {
    "healthy": "--known=healthy",
    "frozen": "--known=labels --freeze-encoder",
    "fine-tuned": "--known=labels",
}
WAYS = ("unchanged", *ADAPTED, "scratch")
RIVALS = ("fixed-timeout", "phi-gaussian")
PERIOD_S = 0.1


def _keys(names: str, **inner: Settings) -> Settings:
    return {**dict.fromkeys(names.split()), **inner}


# The file is the user's to edit, so it cannot be its own reference.
KEYS = {
    "neural_detector": _keys(
        "window_size threshold",
        encoder=_keys("hidden_size latent_size num_layers"),
        classifier=_keys("hidden_sizes num_classes"),
        training=_keys("epochs learning_rate batch_size windows_per_epoch patience"),
        streaming_training=_keys("epochs learning_rate"),
        transfer=_keys("epochs learning_rate streaming_learning_rate"),
    ),
    "plan": _keys(
        "first_seed training_seed options faults run_s",
        networks=_keys("training other"),
        runs=_keys("train test few healthy"),
        detection_speed=_keys("warmup_s healthy_s validation_runs healthy_runs fault_runs rounds"),
        false_positives=_keys("warmup_s healthy_s runs jitter blackouts"),
        end_to_end=_keys("warmup_s runs crashes"),
    ),
}


def plans_of(config: Settings) -> dict[str, Settings]:
    """The settings of both sizes, each with the keys of `plan` and with `neural_detector`."""
    given = {name: config.get(name) for name in KEYS}
    check_same_keys(given, KEYS)
    sizes = {"plan": given, "plan_smoke": overlaid(given, config["plan_smoke"])}
    plans = {name: numbers_in({**size["plan"], "neural_detector": size["neural_detector"]})
             for name, size in sizes.items()}
    plan = plans["plan"]
    if plan["neural_detector"]["classifier"]["num_classes"] != 6:
        raise Refusal("neural_detector.classifier.num_classes: expected 6, the classes that runs have as "
                      "labels")
    if plan["networks"]["training"] == plan["networks"]["other"]:
        raise Refusal("plan.networks: expected two different ones")
    for name, least in {"train": 2, "test": 1, "few": 2, "healthy": 1}.items():
        if not isinstance(plan["runs"][name], int) or plan["runs"][name] < least:
            raise Refusal(f"plan.runs.{name}: expected a whole number, at least {least}")
    return plans


def network_of(plan: Settings, role: str, catalogue: Settings) -> str:
    """The options of the network of the training, or of the other one."""
    name = plan["networks"][role]
    if name not in catalogue:
        raise Refusal(f"plan.networks.{role} is {name}: expected one of {', '.join(catalogue)}")
    return str(catalogue[name]["network"])


def steps_of(plan: Settings, runs: str) -> list[list[int]]:
    """The seeds of a set, in steps that take a few seconds each."""
    first = plan["first_seed"] + list(SETS).index(runs) * SEEDS_OF_SET + 1
    seeds = list(range(first, first + plan["runs"][runs.removeprefix("other-")]))
    return [seeds[start:start + RUNS_OF_STEP] for start in range(0, len(seeds), RUNS_OF_STEP)]


def options_of(plan: Settings, runs: str, catalogue: Settings) -> str:
    """What consensus-scenario is told for each run of a set."""
    faults = "" if runs == "healthy" else plan["faults"]
    return f"{network_of(plan, SETS[runs], catalogue)} {plan['options']} {faults} --duration={plan['run_s']}s"


def training_of(plan: Settings, model: str, from_few: bool) -> str:
    """The options of train-detector. From few runs it gets more epochs or steps than an adaptation."""
    detector = plan["neural_detector"]
    encoder, layers = detector["encoder"], detector["classifier"]["hidden_sizes"]
    options = {
        "window": detector["window_size"],
        "hidden": encoder["hidden_size"],
        "classifier": ",".join(map(str, layers if isinstance(layers, list) else [layers])),
        "seed": plan["training_seed"],
        "validation-share": 0.15,
    }
    if model == "lstm":
        own = detector["training"]
        options |= {
            "type": "lstm-autoencoder", "latent": encoder["latent_size"], "layers": encoder["num_layers"],
            "batch-size": own["batch_size"], "windows-per-epoch": own["windows_per_epoch"], "balanced": 1,
            "patience": own["patience"], "schedule-patience": own["patience"] // 3,
        }
    else:
        own = detector["streaming_training"]
        options |= {"type": "streaming", "weight-decay": 0.05}
    epochs = 4 * detector["transfer"]["epochs"] if from_few else own["epochs"]
    options |= {"epochs": epochs, "learning-rate": own["learning_rate"]}
    return " ".join(["--quiet", *(f"--{name}={value}" for name, value in options.items())])


def adaptation_of(plan: Settings, model: str, way: str) -> str:
    """The options of adapt-detector."""
    detector = plan["neural_detector"]
    transfer = detector["transfer"]
    rate = transfer["learning_rate" if model == "lstm" else "streaming_learning_rate"]
    return (f"--quiet {ADAPTED[way]} --epochs={transfer['epochs']} --learning-rate={rate}"
            f" --windows-per-epoch={detector['training']['windows_per_epoch']} "
            f"--seed={plan['training_seed']}")


def _live(plan: Settings, place: int) -> Settings:
    """What all live experiments share; each has seeds of its own."""
    return {"first_seed": plan["first_seed"] + place * 2_000_000, "options": plan["options"],
            "families": list(plan["networks"].values())}


def detection_speed_of(name: str, plan: Settings, study: Settings) -> Settings:
    own = plan["detection_speed"]
    threshold: Settings = {"key": "threshold", "values": [plan["neural_detector"]["threshold"]]}
    trained: Settings = {model: {"model": f"results/{name}/models/{model}.ncm", **threshold}
                         for model in MODELS}
    return study | _live(plan, 1) | {
        "run_s": own["warmup_s"] + own["healthy_s"],
        "warmup": round(own["warmup_s"] / PERIOD_S),
        "runs": {"validation": own["validation_runs"], "test": own["healthy_runs"]},
        "alone": {rival: study["alone"][rival] for rival in RIVALS},
        "witnesses": {},
        "neural": {**trained, "core": {"model": SHIPPED, "key": "mistakes", "values": [3]}},
        "times": study["times"] | {"runs": own["fault_runs"], "rounds": own["rounds"],
                                   "first_s": own["warmup_s"]},
    }


def peers_in(options: str) -> int:
    """How many each server watches."""
    given = {name: value for name, _, value in (option.partition("=") for option in options.split())}
    return int(given["--watch"]) if given.get("--watch", "all") != "all" else int(given.get("--nodes", 5)) - 1


def false_positives_of(plan: Settings, study: Settings, catalogue: Settings) -> Settings:
    own = plan["false_positives"]
    networks = {name: network_of(plan, role, catalogue) for role, name in plan["networks"].items()}
    home = plan["networks"]["training"]
    calm = " ".join(option for option in networks[home].split() if not option.startswith("--jitter"))
    return study | _live(plan, 2) | {
        "run_s": own["warmup_s"] + own["healthy_s"],
        "warmup": round(own["warmup_s"] / PERIOD_S),
        "runs": {"test": own["runs"]},
        "sweeps": {
            "usual": {"networks": networks, "levels": {"": ""}},
            "jitter": {"networks": {home: calm},
                       "levels": {each: f"--jitter={each}" for each in own["jitter"]}},
            "blackout": study["sweeps"]["blackout"] | {"networks": {home: networks[home]}},
        },
        "detectors": [*RIVALS, *(f"neural {model}" for model in (*MODELS, "core"))],
        "false_alarms": [1],
        "peers": peers_in(plan["options"]),
        "times": study["times"]
        | {"runs": own["runs"], "rounds": own["blackouts"], "first_s": own["warmup_s"]},
    }


def end_to_end_of(name: str, plan: Settings, study: Settings) -> Settings:
    own = plan["end_to_end"]
    policies = {"etcd": study["policies"]["etcd"]} | {rival: {"chosen": rival} for rival in RIVALS} | {
        model: {"chosen": f"neural {model}", "keys": study["policies"]["core"]["keys"]}
        for model in (*MODELS, "core")
    }
    return study | _live(plan, 3) | {
        "chosen": f"results/{name}/detection_speed/chosen.csv",
        "policies": policies,
        "crash": study["crash"] | {"policies": list(policies), "runs": own["runs"], "crashes": own["crashes"],
                                   "from_s": own["warmup_s"]},
    }
