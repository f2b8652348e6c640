// SPDX-License-Identifier: MIT
#ifndef BOTTLENECK_WATCH_H
#define BOTTLENECK_WATCH_H

#include "server-record.h"

#include <map>
#include <optional>
#include <vector>

namespace ns3::leadership
{

/**
 * Notices when a queue between the servers would delay the requests of this one: its round trips to
 * some peers have risen, while those to another have not. Such a queue may delay each leader alike.
 * But peers seem quicker at first, since their news has waited in it.
 */
class BottleneckWatch
{
  public:
    /** To be called once a period, with the peers that vote and answer. They stay in place. */
    void Review(Nanos now, const ServerRecord& own, const std::vector<const ServerRecord*>& peers);

    /** @return whether a bottleneck delays this server now, or has just done so */
    bool IsSeen(Nanos now) const;

    /** @return whether a peer has said for some seconds that it escapes most of that delay */
    bool Spares(const ServerRecord& peer, Nanos now) const;

  private:
    int m_reviews{0};             //!< in a row that have found it, up to a few
    std::optional<Nanos> m_until; //!< when the reports about it have ended
    Nanos m_queueing{};           //!< the last rise of the round trips through it
    std::map<const ServerRecord*, Nanos> m_sparedSince;
};

} // namespace ns3::leadership

#endif /* BOTTLENECK_WATCH_H */
