# SPDX-License-Identifier: MIT
"""The README's lines through ns-3's Python bindings, in a tree with --enable-python-bindings."""

from ns import ns

topology = ns.BuildTopology(ns.TopologyOptions())  # five servers and a client on a LAN
servers = topology.Servers()
raft = ns.RaftHelper()
raft.InstallServers(servers)
raft.InstallClients(topology.Clients(), servers)
ns.NeuralFailureDetectorHelper().Install(servers, "neural")
ns.RaftHelper.ActOn(servers)
ns.FaultInjectorHelper().InstallFault(servers, "host-crash@20s+10s:node=leader")
results = ns.ConsensusResultsHelper("results/python")
results.Enable("report").Install(topology)
ns.Simulator.Stop(ns.Seconds(40))
ns.Simulator.Run()
ns.Simulator.Destroy()  # prints the scores, and writes the files
