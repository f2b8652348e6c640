// SPDX-License-Identifier: MIT
/**
 * @file
 * A failure detector of one's own, which suspects a peer that has missed several heartbeats in a
 * row. Once it has a name, this program is consensus-scenario with one more detector:
 *
 *     build/bin/a-detector-of-your-own --random-faults --detector=missed:count=5,phi-gaussian
 *
 * With `replay` as its first argument it is replay-detectors.
 */

#include "ns3/consensus-programs.h"
#include "ns3/detector-parameter-reader.h"
#include "ns3/failure-detector.h"

#include <string>

using namespace ns3;
using detection::Nanos;

namespace
{

/** Never asks for the time: it is called at each arrival, and again at the deadline it names. */
class MissedDetector : public detection::FailureDetector
{
  public:
    /** @param period mean time between two heartbeats */
    MissedDetector(detection::DetectorParameterReader& keys, Nanos period)
        : m_patience(period * keys.Count("count", 3, 1, 1000)) // default, least, most
    {
    }

    void Start(Nanos now) override
    {
        m_last = now;
    }

    void OnArrival(const detection::PeerArrival& arrival) override
    {
        // Answers to the observer's own heartbeats arrive here, too.
        if (arrival.kind == detection::PeerArrival::Kind::HEARTBEAT)
        {
            m_last = arrival.arrived;
        }
    }

    double Level(Nanos now) const override
    {
        return static_cast<double>((now - m_last).count()) / m_patience.count();
    }

    bool Suspects(Nanos now) const override
    {
        return now >= m_last + m_patience;
    }

    std::optional<Nanos> Deadline() const override
    {
        return m_last + m_patience;
    }

  private:
    Nanos m_patience; //!< silence after which the peer is suspected
    Nanos m_last{};
};

} // namespace

int
main(int argc, char* argv[])
{
    detection::RegisterFailureDetector<MissedDetector>("missed");
    const bool replays = argc > 1 && std::string(argv[1]) == "replay";
    return replays ? ReplayDetectorsMain(argc - 1, argv + 1) : ConsensusScenarioMain(argc, argv);
}
