"""Who drives elections, in which networks and runs: follows from the settings, and from the choice
of detectors where a policy waits for it."""

from workflow.shared.deciders import THRESHOLD, by_own_decisions, keys_of, note_of
from workflow.shared.programs import SUSPICIONS_ALONE

KINDS = ["choice", "crash", "quiet", "watch", "timeouts", "slow", "incidents"]
# Seeds of a family and a kind of runs never meet those of another.
SEEDS_OF_FAMILY = 100_000
SEEDS_OF_KIND = 10_000
# While a detector learns its network, clients would only take processor time.
LOAD_BEFORE_S = 20


def seeds_of(settings, family, kind):
    """The same for all policies."""
    family_number = settings["catalogue"][family]["number"]
    first = settings["first_seed"] + family_number * SEEDS_OF_FAMILY + KINDS.index(kind) * SEEDS_OF_KIND + 1
    return range(first, first + settings[kind]["runs"])


def faults_of(run):
    """Crashes one after the other: of the leader, or where no client is there to mind, of anybody."""
    victim = "leader" if "options" in run else "random"
    first = run["from_s"] + run.get("healthy_s", 0)
    starts = [first + place * run["gap_s"] for place in range(run.get("crashes", 0))]
    return [f"--fault=host-crash@{start:g}s+{run['down_s']:g}s:node={victim}" for start in starts]


def duration_of(run):
    return run["from_s"] + run.get("healthy_s", 0) + run.get("crashes", 0) * run.get("gap_s", 0)


def run_of(settings, kind, policy=None):
    """What happens in runs of a kind: the same for all policies, but later for one that learns first."""
    run = settings[kind]
    return {**run, "from_s": max(run["from_s"], settings["policies"].get(policy, {}).get("from_s", 0))}


def options_of(settings, family, kind, policy=None):
    """What consensus-scenario is told for all runs of a kind, but for the seed."""
    run = run_of(settings, kind, policy)
    return [
        *settings["catalogue"][family]["network"].split(),
        *settings["options"].split(),
        *run.get("options", "--clients=0").split(),
        f"--duration={duration_of(run):g}s",
        f"--load-start={max(run['from_s'] - LOAD_BEFORE_S, 0):g}s",
        f"--ns3::RaftClientApplication::RetryTimeout={settings['patience_s'][family]:g}s",
        *faults_of(run),
    ]


def candidates_of(settings):
    """All settings that are tried, by detector, the quickest first."""
    texts = {}
    for name, tried in settings["candidates"].items():
        more = f",{tried['more']}" if "more" in tried else ""
        texts[name] = [f"{name.partition(' ')[0]}:{tried['key']}={value:g}{more}" for value in tried["values"]]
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
    return sorted({file for text in texts for key, file in keys_of(text).items() if key in ("model", "forecast")})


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


def detectors_in(texts):
    """Detectors that watch side by side, and what they need."""
    return ["--profile=vitals", SUSPICIONS_ALONE, *(f"--detector={text}" for text in texts)]


def live_in(settings, chosen):
    """Those that any policy acts on, each once. An oracle has nothing to show."""
    policies = settings["policies"].values()
    texts = [chosen.get(policy.get("chosen"), policy.get("act_on", "none")) for policy in policies]
    return list(dict.fromkeys(text for text in texts if text.partition(":")[0] not in ("none", "oracle")))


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
    return options + ([f"--act-on={text}"] if text else [])
