#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "digest-lies.h"
#include "distortion.h"
#include "model/consensus/evidence/evidence-codec.h"
#include "model/detector/classical/witness-report.h"
#include "model/faults/fault-draw.h"

#include "ns3/heartbeat-header.h"
#include "ns3/heartbeat-section.h"

#include <cmath>
#include <utility>

namespace ns3::faults
{

namespace
{

/**
 * Says what is not so: ahead or behind by about the same, and sometimes a term; and tells of others
 * what they did not say, and of hosts the opposite of what is so.
 */
class LyingBehaviour : public ByzantineBehaviour
{
  public:
    LyingBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL),
          m_ahead(Uniform() < 0.5),
          m_clockLie(std::llround((Uniform() < 0.5 ? -1 : 1) * (0.05 + 0.45 * Uniform()) * 1e9))
    {
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        DistortMessage(message, DrawDistortion());
        return true;
    }

    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t /* to */) override
    {
        DistortHeartbeat(header, DrawDistortion());
        if (GetParameters().lieAboutClock)
        {
            header.SetSentAt(header.GetSentAt() + m_clockLie);
        }
        if (header.GetType() == HeartbeatHeader::HEARTBEAT)
        {
            std::string& told = header.GetSection(HeartbeatSection::EVIDENCE);
            auto digest = evidence::ReadDigest(told).value_or(evidence::Digest());
            digest.SetLimit(header.GetRoom(HeartbeatSection::EVIDENCE));
            told.clear();
            evidence::WriteDigest(told, m_digestLies.Distort(digest, [this] { return Uniform(); }));
            LieAboutHosts(header);
        }
        return true;
    }

  private:
    /** Who is silent is well, who is well is silent, and this host lacks nothing. */
    static void LieAboutHosts(HeartbeatHeader& header)
    {
        std::string& witness = header.GetSection(HeartbeatSection::WITNESS);
        if (auto reports = detection::WitnessReports::Read(witness); !witness.empty() && reports)
        {
            constexpr double SECOND = 1e3; // in the unit of the codes
            const uint8_t longAgo = detection::LogCode::Encode(10 * SECOND, 1);
            for (detection::WitnessReport& report : reports->peers)
            {
                const bool isSilent = detection::LogCode::Decode(report.heard, 1) > SECOND;
                report.heard = report.hearsYou = isSilent ? 0 : longAgo;
                report.lost = isSilent ? 0 : 32;
                report.delay = detection::WitnessReport::WORST_DELAY - report.delay;
            }
            reports->waiting = 0;
            witness.clear();
            reports->Write(witness);
        }
        std::string& vitals = header.GetSection(HeartbeatSection::VITALS);
        if (!vitals.empty())
        {
            vitals.clear();
            detection::VitalSigns().Write(vitals);
        }
    }

    Distortion DrawDistortion() const
    {
        Distortion distortion;
        const auto most = static_cast<double>(GetParameters().magnitude);
        const auto size = static_cast<int64_t>(std::ceil(most * (0.5 + 0.5 * Uniform())));
        distortion.entries = m_ahead ? size : -size;
        // A term that is off only now and then: each time it is, the cluster holds an election.
        distortion.terms = Uniform() < 0.1 ? (m_ahead ? 1 : -1) : 0;
        distortion.vote = Uniform() < 0.5 ? Distortion::Vote::FLIPPED : Distortion::Vote::HONEST;
        return distortion;
    }

    bool m_ahead;     //!< claims more than it has, or less
    Nanos m_clockLie; //!< constant, as a wrong clock's would be
    DigestLies m_digestLies;
};

KindDescription
DescribeLying()
{
    KindDescription lie =
        DescribeLie(FaultKind::BYZANTINE_LYING, "byzantine-lying", {keys::MAGNITUDE, keys::CLOCK});
    lie.defaults.magnitude = 50;
    lie.weight = 2;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.share = draw.Between(0.2, 1);
        fault.parameters.magnitude = std::llround(draw.LogBetween(5, 500));
        fault.parameters.lieAboutClock = draw.Chance(0.3);
    };
    return lie;
}

const LieRegistration LYING(FaultKind::BYZANTINE_LYING,
                            LieRegistration::Protocols::ALL,
                            &MakeLie<LyingBehaviour>,
                            &DescribeLying);

} // namespace

} // namespace ns3::faults
