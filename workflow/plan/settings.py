# SPDX-License-Identifier: MIT
"""From configs/default.yaml to the options of the programs."""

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
NAMES = {"lstm": "LSTM autoencoder", "streaming": "GRU", "core": "pretrained core"}
NETWORKS = ("lan", "multi-az", "wan", "internet", "starlink", "lte", "shifting")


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
        detection_speed=_keys("warmup_s healthy_s healthy_runs fault_runs"),
        false_positives=_keys("warmup_s healthy_s runs jitter"),
        end_to_end=_keys("warmup_s runs"),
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
    for role, name in plan["networks"].items():
        if name not in NETWORKS:
            raise Refusal(f"plan.networks.{role} is {name}: expected one of {', '.join(NETWORKS)}")
    for name, least in {"train": 2, "test": 1, "few": 2, "healthy": 1}.items():
        if not isinstance(plan["runs"][name], int) or plan["runs"][name] < least:
            raise Refusal(f"plan.runs.{name}: expected a whole number, at least {least}")
    return plans


def steps_of(plan: Settings, runs: str) -> list[list[int]]:
    """The seeds of a set, in steps that take a few seconds each."""
    first = plan["first_seed"] + list(SETS).index(runs) * SEEDS_OF_SET + 1
    seeds = list(range(first, first + plan["runs"][runs.removeprefix("other-")]))
    return [seeds[start:start + RUNS_OF_STEP] for start in range(0, len(seeds), RUNS_OF_STEP)]


def options_of(plan: Settings, runs: str) -> str:
    """What consensus-scenario is told for each run of a set."""
    faults = "" if runs == "healthy" else plan["faults"]
    network = plan["networks"][SETS[runs]]
    return f"--topology={network} {plan['options']} {faults} --duration={plan['run_s']}s"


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


def detectors_of(name: str, plan: Settings) -> dict[str, str]:
    """Of the live experiments. The pretrained one comes first, since the baselines are tuned for it."""
    threshold = plan["neural_detector"]["threshold"]
    trained = {NAMES[model]: f"neural:model=results/{name}/models/{model}.ncm,threshold={threshold}"
               for model in MODELS}
    return {NAMES["core"]: f"neural:model={SHIPPED}", **trained}
