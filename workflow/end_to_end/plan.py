"""Who drives elections, in which networks and runs: follows from the settings, and from the choice
of detectors where a policy waits for it."""

from neural_consensus.compare.comparison import Case
from workflow.shared.deciders import THRESHOLD, by_own_decisions, models_in, note_of
from workflow.shared.settings import network_of

KINDS = ["crash", "quiet", "timeouts", "slow", "incidents"]
SEEDS_OF_KIND = 10_000  # so that those of one kind of runs never meet those of another
# While a detector learns its network, clients would only take processor time.
LOAD_BEFORE_S = 20


def seeds_of(settings, family, kind):
    """The same for all policies."""
    first = Case(family, ()).rng_run(settings["first_seed"] + KINDS.index(kind) * SEEDS_OF_KIND + 1)
    return range(first, first + settings[kind]["runs"])


def run_of(settings, kind, policy=None):
    """What happens in runs of a kind: the same for all policies, but later for one that learns first."""
    run = settings[kind]
    return {**run, "from_s": max(run["from_s"], settings["policies"].get(policy, {}).get("from_s", 0))}


def cluster_of(settings: dict, family: str, kind: str) -> list[str]:
    """The options for the network, the servers and the client."""
    return [
        *network_of(settings, family).split(),
        *settings["options"].split(),
        *settings[kind]["options"].split(),
        f"--ns3::RaftClientApplication::RetryTimeout={settings['patience_s'][family]:g}s",
    ]


def options_of(settings, family, kind, policy=None):
    """What consensus-scenario is told for all runs of a kind, but for the seed."""
    run = run_of(settings, kind, policy)
    return [
        *cluster_of(settings, family, kind),
        f"--duration={run['from_s'] + run['healthy_s']:g}s",
        f"--load-start={max(run['from_s'] - LOAD_BEFORE_S, 0):g}s",
    ]


def candidates_of(settings):
    """The text of each, by its name."""
    texts = {}
    for name, own in settings["candidates"].items():
        more = f",{own['more']}" if "more" in own else ""
        texts[name] = f"{name.partition(' ')[0]}:{own['key']}={own['values'][0]:g}{more}"
    return texts


def with_own_decisions(settings: dict) -> dict:
    """The settings with which a user's model decides by itself, as a candidate or in a policy."""
    candidates = {
        name: by_own_decisions(tried, tried.get("more", "")) if name.startswith("neural") else tried
        for name, tried in settings["candidates"].items()
    }
    policies = {name: own_policy(policy) for name, policy in settings["policies"].items()}
    return settings | {"candidates": candidates, "policies": policies}


def own_policy(policy: dict) -> dict:
    """With all keys of a detector in `act_on`. A threshold takes the place of a promise."""
    if "act_on" not in policy:
        return policy
    name, _, given = policy["act_on"].partition(":")
    keys = [key for key in f"{given},{policy.get('keys', '')}".split(",") if key]
    own = detector_in(f"{name}:{','.join(keys)}").partition(":")[2]
    if name == "neural" and by_own_decisions(policy | {"key": "mistakes"}, own)["key"] == "threshold":
        keys = [*(key for key in keys if not key.startswith("mistakes=")), f"threshold={THRESHOLD}"]
    return {key: value for key, value in policy.items() if key != "keys"} | {"act_on": f"{name}:{','.join(keys)}".rstrip(":")}


def models_of(settings: dict) -> list[str]:
    """The files that candidates and policies name."""
    texts = [f"neural:{tried.get('more', '')}" for tried in settings["candidates"].values()]
    texts += [policy.get("act_on", "") for policy in settings["policies"].values()]
    return models_in(texts)


def detector_in(act_on: str) -> str:
    """Without the keys that say how servers act on it."""
    name, _, keys = act_on.partition(":")
    own = [key for key in keys.split(",") if key.startswith(("model=", "forecast=", "threshold=", "mistakes="))]
    return f"{name}:{','.join(own)}".rstrip(":")


def deciders_in(policies: dict, chosen: dict[str, str]) -> str:
    """A sentence on the neural detectors that these policies act on."""
    texts = {policy.get("chosen", policy["name"]): chosen.get(policy.get("chosen"), policy.get("act_on", ""))
             for policy in policies.values()}
    return note_of({name: detector_in(text) for name, text in texts.items()})


def timeout_options(least_s, delay_s):
    return [
        f"--ns3::RaftApplication::ElectionTimeoutMin={least_s:g}s",
        f"--ns3::RaftApplication::ElectionTimeoutMax={least_s + delay_s:g}s",
    ]


def policy_options(settings, policy, chosen, timeout_s=1):
    """What consensus-scenario is told for a policy, with the settings that were chosen by name."""
    options = timeout_options(policy.get("timeout_s", timeout_s), policy.get("delay_s", settings["delay_s"]))
    options += [f"--profile={policy.get('profile', 'core')}", *policy.get("options", "").split()]
    text = chosen[policy["chosen"]] if "chosen" in policy else policy.get("act_on")
    if text and "keys" in policy:
        text += ("," if ":" in text else ":") + policy["keys"]
    # Transfers only place the first leader here.
    return options + (["--ns3::ElectionAdviser::OperatorHold=0s", f"--act-on={text}"] if text else [])
