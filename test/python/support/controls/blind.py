# SPDX-License-Identifier: MIT
"""A model that sees nothing, as a control. Without places, it always says healthy."""

import random

# While all five servers are up, a batch has these pairs in this order.
PAIRS = [(observer, peer) for observer in range(5) for peer in range(5) if peer != observer]
SLOW_TICKS, CALM_TICKS = 40, 30
HEALTHY, SLOW = [1, 0, 0, 0, 0, 0], [0, 0, 0, 0, 0, 1]


class Blind:
    """Calls each place slow for 4 s at a time, at random moments. A place is a list of pairs."""

    features = ["memory_used"]
    places = []
    chance = 0  # that a calm place becomes slow in a tick

    def __init__(self):
        self.left = [0] * len(self.places)

    def score(self, rows):
        self.left = [SLOW_TICKS if left <= -CALM_TICKS and random.random() < self.chance else left - 1
                     for left in self.left]
        slow = {pair for place, left in zip(self.places, self.left) if left > 0 for pair in place}
        if len(rows) != len(PAIRS):
            return [HEALTHY] * len(rows)
        return [SLOW if pair in slow else HEALTHY for pair in PAIRS]
