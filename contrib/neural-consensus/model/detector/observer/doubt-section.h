// SPDX-License-Identifier: MIT
#ifndef DOUBT_SECTION_H
#define DOUBT_SECTION_H

#include "heartbeat-section.h"
#include "model/detector/forecast/suspicion-core.h"

#include <string>
#include <string_view>
#include <vector>

namespace ns3
{

class HeartbeatMonitor;

/**
 * Carries the doubts and probes of a node's neural detectors. A detector hears those detectors of
 * other nodes that joined at the same position. doubt-section.cc has the bytes.
 */
class DoubtSection : public HeartbeatSection
{
  public:
    /** A detector that exchanges doubts. */
    class Member
    {
      public:
        virtual ~Member() = default;
        virtual std::vector<forecast::Doubt> GetDoubts() const = 0;
        virtual void OnDoubt(uint32_t observer, const forecast::Doubt& doubt) = 0;
        virtual void OnProbeReply(uint32_t peer) = 0;
    };

    /** @param monitor that will own this section */
    explicit DoubtSection(HeartbeatMonitor& monitor);

    /** @param member has to Leave() before its end */
    void Join(Member& member);
    void Leave(Member& member);

    /** @return by position; null where a member has left */
    const std::vector<Member*>& GetMembers() const;

    /** Tells all peers the doubts at once. */
    void SendNews();

    /** Asks a peer for an immediate reply. */
    void SendProbe(uint32_t peer);

    Id GetId() const override;
    void Write(uint32_t to, std::string& out) override;
    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override;

  private:
    void OnProbeReply(uint32_t peer);

    HeartbeatMonitor& m_monitor;
    std::vector<Member*> m_members; //!< null where one has left
};

} // namespace ns3

#endif /* DOUBT_SECTION_H */
