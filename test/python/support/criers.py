# SPDX-License-Identifier: MIT
"""Models that see nothing, as controls. A model file derives its class from one of them."""

import random

# While all five servers are up, a batch has these pairs in this order.
PAIRS = [(observer, peer) for observer in range(5) for peer in range(5) if peer != observer]
SLOW_TICKS, CALM_TICKS = 40, 30
HEALTHY, SLOW = [1, 0, 0, 0, 0, 0], [0, 0, 0, 0, 0, 1]


class Crier:
    """Calls each place slow for 4 s at a time, at random moments. A place is a list of pairs."""

    features = ["memory_used"]
    places: list = []
    chance = 0.0  # that a calm place becomes slow in a tick

    def __init__(self):
        self.left = [0] * len(self.places)

    def score(self, rows):
        self.left = [SLOW_TICKS if left <= -CALM_TICKS and random.random() < self.chance else left - 1
                     for left in self.left]
        slow = {pair for place, left in zip(self.places, self.left) if left > 0 for pair in place}
        if len(rows) != len(PAIRS):
            return [HEALTHY] * len(rows)
        return [SLOW if pair in slow else HEALTHY for pair in PAIRS]


class Blind(Crier):
    """Always says healthy."""


class OfServers(Crier):
    places = [[pair for pair in PAIRS if pair[1] == server] for server in range(5)]
    chance = 1 / 140


class OfLinks(Crier):
    places = [[pair, pair[::-1]] for pair in PAIRS if pair[0] < pair[1]]
    chance = 1 / 500
