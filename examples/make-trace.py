#!/usr/bin/env python3
"""Prints an hour of three offices as a trace for consensus-scenario --topology=FILE.

What ways look like when they are measured every second: queues that come and go, a route that changes
in the middle, and now and then a gap. neural-consensus measure-network makes a trace of a real network.
"""
import random

WAYS = {("Berlin", "Lisbon"): 48, ("Berlin", "Oslo"): 26, ("Lisbon", "Oslo"): 61}  # round trip, ms

random.seed(1)
print("time,from,to,rtt,loss")
for (here, there), rtt in WAYS.items():
    queue = 0.0
    gap = 0
    for second in range(3600):
        queue = max(0.0, 0.95 * queue + random.gauss(0.3, 1.5))
        detour = 15 if (here, there) == ("Berlin", "Oslo") and 1200 <= second < 2400 else 0
        if random.random() < 1 / 600:
            gap = random.randint(1, 4)
        lost = gap > 0
        gap -= lost
        print(f"{second},{here},{there}," + (",1" if lost else f"{rtt + detour + queue:.2f}ms,"))
