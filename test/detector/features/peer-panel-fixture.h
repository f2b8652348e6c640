#ifndef PEER_PANEL_FIXTURE_H
#define PEER_PANEL_FIXTURE_H

#include "model/detector/features/peer-panel.h"

#include "ns3/neural-features.h"

#include <chrono>
#include <cmath>
#include <gtest/gtest.h>
#include <vector>

namespace ns3::neural::test
{

using namespace std::chrono_literals;
using Nanos = std::chrono::nanoseconds;

/** Server 1 watches 2 to 5, heartbeats each 100 ms. */
class PeerPanelTest : public testing::Test
{
  protected:
    PeerPanelTest()
        : m_panel(FeatureSettings(), 1, {2, 3, 4, 5})
    {
        m_panel.Start();
    }

    detection::PeerArrival Heartbeat(uint32_t peer,
                                     Nanos now,
                                     uint64_t sequence,
                                     detection::PeerStatus status = {})
    {
        detection::PeerArrival arrival;
        arrival.peer = peer;
        arrival.sequence = sequence;
        arrival.arrived = now;
        arrival.peerClock = 100ms * static_cast<int64_t>(sequence);
        arrival.status = status;
        return arrival;
    }

    void Hear(uint32_t peer, Nanos now, uint64_t sequence, detection::PeerStatus status = {})
    {
        m_panel.OnArrival(peer - 2, Heartbeat(peer, now, sequence, status));
    }

    void Answer(uint32_t peer, Nanos now, Nanos roundTrip)
    {
        detection::PeerArrival arrival = Heartbeat(peer, now, 0);
        arrival.kind = detection::PeerArrival::Kind::REPLY;
        arrival.roundTrip = roundTrip;
        m_panel.OnArrival(peer - 2, arrival);
    }

    /** A witness says of a peer how long ago it heard it, and how its log differs from its own. */
    void Testify(uint32_t witness, uint32_t peer, Nanos now, Nanos heard, int16_t progress = 0)
    {
        detection::WitnessReport report;
        report.peer = peer;
        report.heard = detection::LogCode::Encode(static_cast<double>(heard.count()) * 1e-9, 1e-3);
        report.progress = progress;
        m_panel.OnReports(Heartbeat(witness, now, 1, {3, 1000, 900, false}), {0, {report}});
    }

    float At(uint32_t peer, Nanos now, std::size_t column, const FeatureRow& core = {}) const
    {
        std::vector<float> row(FeatureNames(Profile::VITALS).size(), NAN);
        m_panel.Fill(peer - 2, now, core, 0, Profile::VITALS, row.data());
        return row[column];
    }

    PeerPanel m_panel;
};

} // namespace ns3::neural::test

#endif /* PEER_PANEL_FIXTURE_H */
