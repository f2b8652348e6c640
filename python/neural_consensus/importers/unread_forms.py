# SPDX-License-Identifier: MIT
"""Forms of networks that are recognised only to say how to convert them."""

import re

from ..messages import Refusal

FORMS = {
    # The numbers of nodes, switches and links; the switches; the first link.
    "HPCC": re.compile(r"\A\s*\d+ +\d+ +\d+ *\r?\n[\d \r]*\n\d+ +\d+ +[\d.]+\w?bps "),
    "Mini-NDN": re.compile(r"^\[links\]\s*\n[\w.-]+:[\w.-]+\s", re.MULTILINE),
}


def refuse_unread(text: str) -> None:
    for name, pattern in FORMS.items():
        if pattern.search(text):
            raise Refusal(f"a topology of {name}, expected its links as an edge list: a line "
                          "from,to,delay,rate and rows such as a,b,2ms,1Gbps (doc/reference/topologies.md)")
