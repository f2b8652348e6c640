# SPDX-License-Identifier: MIT
"""What servers send for their protocol, in the unit in which summary.json has the traffic of detectors."""

from typing import Any

from neural_consensus.texts import seconds


def protocol_bytes_per_s(summary: dict[str, Any]) -> float | None:
    """The mean over the servers, without the network's headers. A run without commits does not tell it."""
    servers = summary.get("raft") or summary.get("cluster") or summary.get("tendermint") or {}
    commits = servers.get("commits") or servers.get("blocks")
    if not commits or servers.get("bytes_per_commit") is None:
        return None
    options = summary["options"]
    return float(servers["bytes_per_commit"] * commits / seconds(options["duration"]) / int(options["nodes"]))
