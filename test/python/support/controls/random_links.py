# SPDX-License-Identifier: MIT
"""A control that calls random links slow."""

from blind import PAIRS, Blind


class RandomLinks(Blind):
    places = [[pair, pair[::-1]] for pair in PAIRS if pair[0] < pair[1]]
    chance = 1 / 500
