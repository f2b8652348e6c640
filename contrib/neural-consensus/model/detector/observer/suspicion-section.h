#ifndef SUSPICION_SECTION_H
#define SUSPICION_SECTION_H

#include "failure-detector-bank.h"
#include "heartbeat-section.h"

#include "ns3/ptr.h"
#include "ns3/suspect-set.h"

#include <optional>
#include <string>
#include <string_view>

namespace ns3
{

/** @param out appended to; @param suspicions of at least one detector */
void WriteSuspicions(std::string& out, const detection::Suspicions& suspicions);

/** @return the suspicions that the bytes are, if they are any and written in the one way there is
 */
std::optional<detection::Suspicions> ReadSuspicions(std::string_view bytes);

/** Tells peers whom the detectors suspect that gossip, and hears whom theirs do. */
class SuspicionSection : public HeartbeatSection
{
  public:
    /** @param bank whose detectors they are */
    explicit SuspicionSection(Ptr<FailureDetectorBank> bank);

    Id GetId() const override;
    void Write(uint32_t to, std::string& out) override;
    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override;

  private:
    Ptr<FailureDetectorBank> m_bank;
    detection::Suspicions m_suspicions; //!< keeps the memory of the last ones
};

} // namespace ns3

#endif /* SUSPICION_SECTION_H */
