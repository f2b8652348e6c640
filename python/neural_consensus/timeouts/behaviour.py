# SPDX-License-Identifier: MIT
"""How the servers of a system replace a leader, with one setting."""

from typing import NamedTuple


class Behaviour(NamedTuple):
    """Times are seconds."""

    heartbeat: float
    shortest: float  # of a follower's timeout, which it draws anew each time
    longest: float
    # Which followers give up on a leader: a majority ("pre-vote"), any one ("one"), a majority without votes
    # ("order"), or a majority whose timers heartbeats do not reset ("timer"). In "turn", each validator leads
    # at its own.
    votes: str = "pre-vote"
    tick: float = 0  # in which the server looks at its clock
    lease: float = 0  # after which a leader gives up that a majority does not answer; 0 for `shortest`
    held: tuple[float, float] = (0, 0)  # how long a crashed leader's lease keeps others from writing
    settling: tuple[float, float] = (0, 0)  # beyond round trips, until a new leader takes writes
    more_trips: int = 0  # round trips for a lease, and for a pre-vote where elections are not simulated
    waits_for_disk: bool = False  # whether a write that hangs can cause an election
    steps_down: bool = True  # whether a leader gives up that does not hear a majority
    drops_followers: bool = False  # whether a follower's disk counts as the leader's does

    @property
    def limit(self) -> float:
        """The shortest silence of a leader that can cause an election."""
        return self.lease or self.shortest

    def followers(self, servers: int) -> int:
        """How many must miss the leader before it is replaced."""
        count = {"one": 1, "turn": servers - 2 * servers // 3}.get(self.votes, servers // 2 + 1)
        return min(count, servers - servers // 2) if self.lease else count
