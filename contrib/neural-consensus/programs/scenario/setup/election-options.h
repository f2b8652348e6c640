#ifndef ELECTION_OPTIONS_H
#define ELECTION_OPTIONS_H

#include "ns3/election-policy.h"
#include "ns3/nstime.h"

#include <memory>
#include <optional>
#include <string>

namespace ns3
{

/** What drives elections besides their timeout. */
struct ElectionOptions
{
    std::string detector; //!< as for --detector, or heap, oracle, or none for a policy alone
    std::shared_ptr<const raft::ElectionPolicy> policy;
    std::optional<Time> changeCost;     //!< ElectionAdviser's attribute, if it is given
    std::optional<Time> changeInterval; //!< likewise
    std::optional<double> heapLimit;    //!< likewise
    bool hasOwnKeys{false};             //!< whether keys of the policy or the adviser were given

    /** @return whether `detector` is one as for --detector */
    bool NamesDetector() const
    {
        return detector != "none" && detector != "oracle" && detector != "heap";
    }
};

/**
 * Reads --act-on.
 * @param text DETECTOR[:key=value,...], where the keys delay, replace and avoid are the policy's,
 * change-cost, change-interval and full the adviser's, and all others the detector's
 * @throws std::invalid_argument with one line that names what is wrong and what was expected
 */
ElectionOptions ReadElectionOptions(const std::string& text);

} // namespace ns3

#endif /* ELECTION_OPTIONS_H */
