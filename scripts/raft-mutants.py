#!/usr/bin/env python3
"""Shows that raft-torment can fail: breaks one rule of Raft at a time and looks for a seed that tells.

Usage: scripts/raft-mutants.py [--seeds=N] [NAME...]

Each mutant is a change of a few characters in a copy of the core; the project's own files are left
alone. Prints the first failing seed of each, or that it survived N seeds (default 10000). Exits with
1 if a mutant survived, 2 if one cannot be made any more because the code has changed.
"""
import sys

import mutants

# Name: file, what stands there, what shall stand there.
MUTANTS = {
    "commits entries of earlier terms by counting (5.4.2)":
        ("raft-replication.cc", "if (m_log.GetTerm(reached) == m_term)", "if (reached > 0)"),
    "answers reads without a round (6.4)":
        ("raft-quorum.cc", "m_reads.push_back({context, index, m_round + 1});",
         "m_reads.push_back({context, index, 0});"),
    "answers reads before an entry of its term is committed (6.4)":
        ("raft-quorum.cc", "std::max(m_commitIndex, m_termStart)", "m_commitIndex"),
    "votes before the vote is written (figure 2)":
        ("raft-persistence.cc", "m_hardStateTicket > m_durableTicket ? m_hardStateTicket : 0", "0"),
    "acknowledges entries before they are written (figure 2)":
        ("raft-follower.cc", "Send(message.from, reply, matched);",
         "Send(message.from, reply, 0);"),
    "applies a retry twice (6.3)":
        ("key-value-store.cc", "if (auto known = Recall(command))",
         "if (auto known = Recall(command); false)"),
    "votes while it hears from a leader who holds leases (4.2.3, 6.4.1)":
        ("raft-election.cc", "request->preVote || m_config.leaderStickiness", "request->preVote"),
    "holds a lease by true time where clocks drift (6.4.1)":
        ("raft-quorum.cc", "(1 - m_config.maxClockDrift) / (1 + m_config.maxClockDrift)", "1.0"),
    "forgets after a restart that it may have promised a lease (6.4.1)":
        ("raft-core.cc", "if (m_config.readMode == ReadMode::LEASE)", "if (false)"),
    "keeps its lease while it hands over (3.10, 6.4.1)":
        ("raft-reconfiguration.cc", "m_leaseRevoked = true;", ""),
    "votes against a suspected leader who may hold a lease (6.4.1)":
        ("raft-election.cc", "m_advice.WhyGiveUp() ? LeastPromise()",
         "m_advice.WhyGiveUp() ? Duration::zero()"),
    "holds leases for longer than its voters promise (6.4.1)":
        ("raft-quorum.cc", "std::clamp(promise, Duration::zero(), LeastPromise())", "LeastPromise()"),
    "votes for a log that is behind (5.4.1)":
        ("raft-election.cc", "if (!m_log.IsUpToDate(request.lastLogIndex, request.lastLogTerm))\n"
         "    {\n        return", "if (false)\n    {\n        return"),
    "changes the membership before the last change is committed (4.1)":
        ("raft-reconfiguration.cc",
         "if (GetMembershipIndex() > m_commitIndex)\n    {\n        return \"the last",
         "if (false)\n    {\n        return \"the last"),
    "changes the membership before an entry of its term is committed (raft-dev, 2015)":
        ("raft-reconfiguration.cc", "if (m_commitIndex < m_termStart)", "if (false)"),
    "counts a learner's answer (4.2.1)":
        ("raft-quorum.cc", "if (peer.voter)\n        {\n            m_reachedScratch",
         "if (peer.voter || true)\n        {\n            m_reachedScratch"),
    "removes entries behind an old AppendEntries (figure 2, rule 3)":
        ("raft-follower.cc", "if (m_log.GetTerm(index) == entry.term)",
         "if (m_log.GetTerm(index) == entry.term && index <= m_commitIndex)"),
    "commits what the message has not compared (figure 2, rule 5)":
        ("raft-follower.cc", "std::min(append.commitIndex, matched)",
         "std::min(append.commitIndex, m_log.GetLastIndex())"),
    "forgets the sessions in a snapshot (6.3)":
        ("key-value-store.cc", "WriteNumber(out, uint64_t{m_sessions.size()});\n"
         "    for (const auto& [id, session] : m_sessions)",
         "WriteNumber(out, uint64_t{0});\n"
         "    for (const auto& [id, session] : decltype(m_sessions){})"),
    "never retransmits (5.3)":
        ("raft-replication.cc", "isInLog ? peer.nextIndex - 1 : 0",
         "peer.matchIndex"),
}


if __name__ == "__main__":
    sys.exit(mutants.main(__doc__, "raft", ("codec", "consensus/store", "consensus/raft"), MUTANTS))
