# SPDX-License-Identifier: MIT
"""A control that calls random servers slow."""

from blind import PAIRS, Blind


class RandomServers(Blind):
    places = [[pair for pair in PAIRS if pair[1] == server] for server in range(5)]
    chance = 1 / 140
