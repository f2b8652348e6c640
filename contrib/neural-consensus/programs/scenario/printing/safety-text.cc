// SPDX-License-Identifier: MIT
#include "safety-text.h"

namespace ns3
{

std::string
TellSafety(const SafetyVerdict& verdict)
{
    if (!verdict.IsChecked())
    {
        return "Safety: not checked, since " + verdict.whyUnchecked + ".";
    }
    const std::string servers = !verdict.agreement   ? "the servers' agreement was not checked"
                                : *verdict.agreement ? "honest servers agree"
                                                     : "honest servers disagree";
    const std::string history = !verdict.linearizable   ? "was not checked"
                                : *verdict.linearizable ? "is linearizable"
                                                        : "is not linearizable";
    const std::string found = servers + ", and the clients' history " + history + ".";
    return verdict.evidence
               ? "UNSAFE: " + found + " First evidence: " + verdict.evidence->text + "."
               : "Safety: " + found;
}

} // namespace ns3
