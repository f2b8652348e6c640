#! /usr/bin/env python3

# Examples that ns-3's test.py runs where it runs everything: (name, run it, run it under valgrind).
cpp_examples = [
    ("first-cluster", "True", "True"),
    ("losing-the-leader", "True", "True"),
    ("attaching-a-detector", "True", "True"),
    ("plotting-a-failover", "True", "True"),
    ("reacting-to-incidents", "True", "True"),
    ("a-fault-of-your-own", "True", "True"),
    ("a-topology-of-your-own", "True", "True"),
    ("an-election-policy-of-your-own", "True", "True"),
    ("a-detector-of-your-own --duration=10s", "True", "True"),
    ("a-protocol-of-your-own --duration=10s", "True", "True"),
    ("a-byzantine-protocol --duration=10s", "True", "True"),
    ("a-wired-network", "True", "True"),
    ("servers-on-lte", "True", "False"),
    ("a-cell --duration=5s", "True", "False"),
    ("a-swarm --duration=10s", "True", "False"),
]

python_examples = []
