"""A run with faults, as the audits read it from its shard."""

import json

import numpy as np

from neural_consensus.data.stretches import ends_window
from neural_consensus.texts import seconds, servers_in
from workflow.shared.shard import CLASSES, NEVER, Shard
from workflow.shared.windows import NS, TICK_NS, WINDOW

WARM_UP_NS = 5 * NS  # no fault starts before
SHORTEST_GAP = 0.1  # of the mean gap: no gap between faults is drawn shorter
STEADY_NS = 5 * NS  # a server at risk has been free of faults for so long
START_NS = 20 * NS  # until then a cluster is still finding its first leader
COLUMNS = ("time_ns", "observer", "target", "features", "label", "grace", "weight")
FLAGS = {"core": "identifiable_core", "witness": "identifiable", "vitals": "identifiable_vitals"}


class Run:
    """What is in a shard. The columns of its rows go by the names that they have there, `asked` says
    for each profile which rows it is asked about."""

    def __init__(self, path):
        with Shard(path) as shard:
            attributes = shard.attributes
            self.family, self.part = str(attributes["family"]), str(attributes["part"])
            self.learnt = str(attributes["split"]) == "train"
            self.name = f"{self.family}-{attributes['seed']}"
            self.seed, self.servers = int(attributes["seed"]), int(attributes["servers"])
            self.duration_ns = round(float(attributes["duration_s"]) * NS)
            options = json.loads(shard.text("summary"))["options"]
            self.first_ns = WARM_UP_NS + round(SHORTEST_GAP * seconds(options["fault-gap"]) * NS)
            self.mix = options.get("fault-weights", "")
            self.drawn_by = [self.family, self.part, self.mix, options.get("fault-lanes", ""), options["nodes"]]
            self.feature_names = shard.feature_names()
            for name in COLUMNS:
                setattr(self, name, shard.column(f"rows/{name}"))
            self.asked = {profile: shard.column(f"rows/{flag}") == 1 for profile, flag in FLAGS.items()}
            subtypes = {text: code for code, text in shard.names_of("rows/subtype").items()}
            plain = shard.column("rows/subtype") == subtypes.get("none")
            self.plain = (self.label == CLASSES.index("healthy")) & plain & (self.grace == 0)
            self.kinds = shard.texts("faults/kind")
            self.details = shard.texts("faults/detail")
            self.targets = shard.texts("faults/target")
            self.starts = shard.column("faults/start_ns")
            ends = shard.column("faults/end_ns")
            self.ends = np.where(ends == NEVER, self.duration_ns, ends)
            self._roles = {}
            for time, server, role in zip(
                shard.column("roles/time_ns"), shard.column("roles/server"), shard.texts("roles/role")
            ):
                times, names = self._roles.setdefault(int(server), ([], []))
                times.append(int(time))
                names.append(role)

    def without_rows(self):
        """Lets go of all rows, and keeps the faults and how many healthy windows a tenth of it has."""
        self.healthy_tenths = self.healthy_by_tenth()
        self.asked = self.plain = None
        for name in COLUMNS:
            setattr(self, name, None)
        return self

    def healthy_by_tenth(self):
        ends = (self.weight > 0) & self.plain
        tenth = np.minimum(self.time_ns[ends] * 10 // self.duration_ns, 9)
        return np.bincount(tenth, self.weight[ends], minlength=10)

    def role_at(self, server, times):
        """What a server was at these times; a follower until it says something else."""
        changes, names = self._roles.get(server, ([], []))
        places = np.searchsorted(changes, times, side="right")
        return np.array(["follower"] + names)[places]

    def servers_of(self, fault):
        """Who is hit: a server, or all that a cut is named by."""
        return servers_in(self.targets[fault])

    def is_drawn(self, fault):
        """Whether it was drawn as a fault, and is not part of another one."""
        return "cause=" not in self.details[fault]

    def drawn(self):
        return [fault for fault in range(len(self.starts)) if self.is_drawn(fault)]

    def is_announced(self, fault):
        """Whether it is a crash in which a degradation ended."""
        return "cause=degrade" in self.details[fault]

    def troubled(self, servers, after_ns):
        """Rows in which the server that stands there, an observer or a target, has a fault or had
        one a moment ago."""
        found = np.zeros(len(servers), dtype=bool)
        for fault, (start, end) in enumerate(zip(self.starts, self.ends)):
            then = (self.time_ns >= start) & (self.time_ns <= end + after_ns)
            found |= then & np.isin(servers, list(self.servers_of(fault)))
        return found

    def steady_windows(self):
        """Rows whose whole window is healthy, by a target without a fault for a while."""
        ends = ends_window(self.observer, self.target, self.time_ns, WINDOW, TICK_NS, ~np.roll(self.plain, 1))
        whole = self.plain & ends & (self.weight > 0)
        return whole & ~self.troubled(self.target, STEADY_NS) & (self.time_ns >= START_NS)
