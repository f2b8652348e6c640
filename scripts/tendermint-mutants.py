#!/usr/bin/env python3
"""Shows that tendermint-torment can fail: breaks one rule of Tendermint at a time and looks for a seed
that tells.

Usage: scripts/tendermint-mutants.py [--seeds=N] [NAME...]

Each mutant is a change of a few characters in a copy of the core; the project's own files are left
alone. Prints the first failing seed of each, or that it survived N seeds (default 10000). Exits with
1 if a mutant survived, 2 if one cannot be made any more because the code has changed.
"""
import sys

import mutants

# Name: file, what stands there, what shall stand there.
MUTANTS = {
    "counts heads instead of power":
        ("vote-set.cc", "const Power power = validators.GetAll()[position].power;", "const Power power = 1;"),
    "takes 2/3 exactly for a quorum":
        ("validator-set.cc", "3 * power > 2 * m_total", "3 * power >= 2 * m_total"),
    "takes half of the power for a quorum":
        ("validator-set.cc", "3 * power > 2 * m_total", "2 * power > m_total"),
    "forgets its valid value in a new round (line 16)":
        ("tendermint-rounds.cc", "m_round = next.round;",
         "m_round = next.round; m_validValue = NIL; m_validRound = NO_ROUND;"),
    "forgets its lock in a new round (line 25)":
        ("tendermint-rounds.cc", "m_round = next.round;",
         "m_round = next.round; m_lockedValue = NIL; m_lockedRound = NO_ROUND;"),
    "prevotes invalid values (line 23)":
        ("tendermint-rules.cc", "Prevote(valid && free ? value : NIL, \"a new value (line 22)\");",
         "Prevote(free ? value : NIL, \"a new value (line 22)\");"),
    "prevotes a new value against its lock (line 23)":
        ("tendermint-rules.cc", "m_lockedRound == NO_ROUND || m_lockedValue == value", "true"),
    "refuses the value that it is locked on (line 23)":
        ("tendermint-rules.cc", "m_lockedRound == NO_ROUND || m_lockedValue == value", "m_lockedRound == NO_ROUND"),
    "believes a valid round without its prevotes (line 28)":
        ("tendermint-rules.cc", "if (m_validators.IsQuorum(m_messages[validRound].prevotes.GetPower(value)))",
         "if (true)"),
    "ignores its lock where there was a quorum once (line 29)":
        ("tendermint-rules.cc", "m_lockedRound <= validRound || m_lockedValue == value", "true"),
    "never gives up a lock (line 29)":
        ("tendermint-rules.cc", "m_lockedRound <= validRound || m_lockedValue == value",
         "m_lockedRound == NO_ROUND || m_lockedValue == value"),
    "waits for ever for prevotes (line 34)":
        ("tendermint-rules.cc", "StartTimeout(RoundStep::PREVOTE, m_config.prevoteTimeout);", ""),
    "precommits without locking (line 38)":
        ("tendermint-rules.cc", "m_lockedValue = proposal.value;\n                m_lockedRound = m_round;", ""),
    "learns no valid value after it has precommitted (line 42)":
        ("tendermint-rules.cc", "if (valid && m_validRound < m_round &&",
         "if (valid && m_validRound < m_round && m_step == RoundStep::PREVOTE &&"),
    "releases its lock by a quorum for nil (line 44)":
        ("tendermint-rules.cc", "Precommit(NIL, \"a quorum of prevotes for nil (line 44)\");",
         "m_lockedValue = NIL; m_lockedRound = NO_ROUND;\n"
         "        Precommit(NIL, \"a quorum of prevotes for nil (line 44)\");"),
    "waits for ever for precommits (line 47)":
        ("tendermint-rules.cc", "StartTimeout(RoundStep::PRECOMMIT, m_config.precommitTimeout);", ""),
    "decides on prevotes (line 49)":
        ("tendermint-rules.cc", "IsQuorum(messages.precommits.GetPower(proposal.value))",
         "IsQuorum(messages.prevotes.GetPower(proposal.value))"),
    "keeps its lock in the next height (line 53)":
        ("tendermint-rounds.cc", "m_lockedValue = m_validValue = NIL; // line 53\n"
         "    m_lockedRound = m_validRound = NO_ROUND;", ""),
    "never skips to a later round (line 55)":
        ("tendermint-rounds.cc", "if (m_config.skipNeedsQuorum ? m_validators.IsQuorum(power) : "
         "m_validators.IsThird(power))", "if (false)"),
    "lets a proposal end the propose timeout (line 57)":
        ("tendermint-rules.cc", "proposals.push_back(received);",
         "proposals.push_back(received);\n"
         "        m_deadlines[0] = received.proposal.round == m_round ? NEVER : m_deadlines[0];"),
    "accepts proposals out of turn":
        ("tendermint-core.cc", "proposal.proposer != GetProposer(proposal.round)", "false"),
    "keeps an equivocator's first vote only":
        ("vote-set.cc", "if (count >= 2 && !wanted)", "if (count >= 1)"),
    "lets messages leave before what led to them is written":
        ("tendermint-core.cc", "m_update.records.swap(m_unwritten);", "if (m_update.decision) "
         "m_update.records.swap(m_unwritten);"),
    "does not write expired timeouts":
        ("tendermint-timeouts.cc", "m_unwritten.emplace_back(timeout);\n"
         "        Prevote(NIL,", "Prevote(NIL,"),
    "does not write when a round begins":
        ("tendermint-rounds.cc", "m_unwritten.emplace_back(next);", ""),
    "accepts a commit without a quorum":
        ("tendermint-core.cc", "return m_validators.IsQuorum(precommits.GetPower())", "return true"),
    "drops the furthest of too many messages ahead":
        ("pending-messages.cc", "return std::tie(a.height, a.round) < std::tie(b.height, b.round);\n"
         "        });\n    entries.erase", "return std::tie(a.height, a.round) > std::tie(b.height, b.round);\n"
         "        });\n    entries.erase"),
    "lets timeouts of a clock that was set back run on":
        ("tendermint-timeouts.cc", "std::min(now - m_now, Duration::zero())", "Duration::zero()"),
}

if __name__ == "__main__":
    sys.exit(mutants.main(__doc__, "tendermint", ("codec", "consensus/tendermint"), MUTANTS))
