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
