#include "observer-sections.h"

#include <algorithm>
#include <limits>
#include <optional>

namespace ns3
{

WitnessSection::WitnessSection(Ptr<NeuralObserver> observer, Ptr<ConsensusServer> server)
    : m_observer(observer),
      m_server(server)
{
}

HeartbeatSection::Id
WitnessSection::GetId() const
{
    return WITNESS;
}

/**
 * A witness report lists its peers in ascending order of their ids. witness-report.h defines the
 * LogCode and the grade of a delay.
 *
 * | bytes | field |
 * |---:|---|
 * | 2 | number of the sender's log entries that are not yet on its disk |
 * | 1 | longest silence of a peer in the last ten minutes, without those above 2 s, LogCode of ms |
 * | 2 | for each peer: its id |
 * | 1 | time since its last message, LogCode of ms |
 * | 1 | how many of its last 32 heartbeats are missing |
 * | 1 | time since it heard the receiver, by its own report, LogCode of ms |
 * | 1 | flags: 1 it claims to lead, 2 it is proven byzantine; the upper six bits grade its delay |
 * | 1, 2, 2 | its attempt, progress and settled minus the sender's, signed, limited to the range |
 */
void
WitnessSection::Write(uint32_t to, std::string& out)
{
    m_reports.waiting = 0;
    if (m_server)
    {
        const ConsensusProgress progress = m_server->Progress();
        m_reports.waiting = static_cast<uint16_t>(
            std::min<uint64_t>(std::numeric_limits<uint16_t>::max(),
                               progress.progress - std::min(progress.progress, progress.durable)));
    }
    m_observer->TellPeer(to, m_reports);
    m_reports.Write(out);
}

bool
WitnessSection::Read(const detection::PeerArrival& heartbeat, std::string_view bytes)
{
    const auto reports = detection::WitnessReports::Read(bytes);
    if (reports)
    {
        m_observer->OnReports(heartbeat, *reports);
    }
    return reports.has_value();
}

VitalsSection::VitalsSection(Ptr<NeuralObserver> observer, Ptr<HostVitals> vitals)
    : m_observer(observer),
      m_vitals(vitals)
{
}

HeartbeatSection::Id
VitalsSection::GetId() const
{
    return VITALS;
}

/**
 * The vitals are the host metrics of the sender:
 *
 * | bytes | field |
 * |---:|---|
 * | 1 | time of a disk write, LogCode of 10 us |
 * | 1 | lateness of timers, LogCode of 0.1 ms |
 * | 1 | share of network frames with errors, LogCode of 1 in 10,000 |
 * | 1 | length of the processor's queue, LogCode of 0.01 |
 * | 4 | remaining shares of heap, processor time, link margin and disk, in hundredths |
 */
void
VitalsSection::Write(uint32_t, std::string& out)
{
    const HostReading& reading = m_vitals->Read();
    detection::VitalSigns signs;
    signs.writeSeconds = reading.writeTime.GetSeconds();
    signs.latenessSeconds = reading.lateness.GetSeconds();
    signs.frameErrors = reading.frameErrors;
    signs.queueLength = reading.queueLength;
    signs.left = reading.left;
    signs.Write(out);
    m_observer->OnVitals(m_observer->GetObserver(), signs);
}

bool
VitalsSection::Read(const detection::PeerArrival& heartbeat, std::string_view bytes)
{
    const auto signs = detection::VitalSigns::Read(bytes);
    if (signs)
    {
        m_observer->OnVitals(heartbeat.peer, *signs);
    }
    return signs.has_value();
}

} // namespace ns3
