// SPDX-License-Identifier: MIT
#include "real-server.h"

#include "ns3/log.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <unistd.h>
#include <utility>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("RealServer");
NS_OBJECT_ENSURE_REGISTERED(RealServer);

TypeId
RealServer::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RealServer")
                            .SetParent<ConsensusServer>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RealServer>();
    return tid;
}

RealServer::RealServer() = default;

RealServer::~RealServer() = default;

void
RealServer::Launch(const RealServerSetup& setup)
{
    m_setup = setup;
    HostVitals::Of(GetNode())->SetSource(
        [cpu = PeekPointer(Cpu())] { return cpu->Vitals().Read(); });
    Start();
}

void
RealServer::Start()
{
    int output[2];
    const Descriptor nothing(open("/dev/null", O_RDONLY | O_CLOEXEC));
    const Descriptor log(
        open(m_setup.log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644));
    if (log.Get() < 0 || pipe2(output, O_CLOEXEC) != 0)
    {
        throw std::runtime_error(m_setup.log + ": " + std::strerror(errno));
    }
    m_status = Descriptor(output[0]);
    const Descriptor status(output[1]);
    Cpu()->Boot(GetNode()->GetId(), *m_setup.host);
    Cpu()->Run(*m_setup.host,
               m_setup.system->Command(
                   {"serve", std::to_string(m_setup.id), m_setup.probesDisk ? "probe" : ""}),
               {nothing.Get(), status.Get(), log.Get()});
    m_isUp = true;
}

Ptr<RealCpu>
RealServer::Cpu() const
{
    return DynamicCast<RealCpu>(NodeCpu::Of(GetNode()));
}

void
RealServer::Listen()
{
    m_reader = std::make_unique<DescriptorReader>(m_status.Get(),
                                                  GetNode()->GetId(),
                                                  [this, life = m_life](const std::string& text) {
                                                      if (life == m_life)
                                                      {
                                                          Take(text);
                                                      }
                                                  });
    Cpu()->Listen();
}

void
RealServer::Kill()
{
    if (!m_isUp)
    {
        return;
    }
    ++m_life;
    m_isUp = false;
    Cpu()->Halt();
    m_reader.reset();
    m_status = Descriptor();
    m_text.clear();
    m_progress = {};
    m_durable.reset();
    m_standing = {};
}

void
RealServer::StartApplication()
{
    m_isWatched = true;
    if (m_isUp)
    {
        Listen();
    }
}

void
RealServer::StopApplication()
{
    Kill();
}

void
RealServer::DoDispose()
{
    m_reader.reset();
    ConsensusServer::DoDispose();
}

void
RealServer::Crash()
{
    if (IsUp())
    {
        Kill();
        m_lifeTrace(m_setup.id, false);
    }
}

void
RealServer::Restart()
{
    if (!IsUp() && m_setup.system)
    {
        Start();
        if (m_isWatched)
        {
            Listen();
        }
        m_lifeTrace(m_setup.id, true);
    }
}

bool
RealServer::IsUp() const
{
    return m_isUp;
}

uint32_t
RealServer::GetServerId() const
{
    return m_setup.id;
}

ConsensusProgress
RealServer::Progress() const
{
    return m_progress;
}

bool
RealServer::HandOver(uint32_t to)
{
    const Descriptor nothing(open("/dev/null", O_RDWR | O_CLOEXEC));
    m_setup.host->Start(
        m_setup.system->Command({"hand-over", std::to_string(m_setup.id), std::to_string(to)}),
        {nothing.Get(), nothing.Get(), nothing.Get()});
    return true;
}

void
RealServer::Take(const std::string& text)
{
    m_text += text;
    std::size_t end = m_text.rfind('\n', m_text.size() - 2);
    if (m_standing.role.empty() && end != std::string::npos)
    {
        m_text.erase(0, end + 1); // of the time before anybody listened, only the last counts
    }
    while ((end = m_text.find('\n')) != std::string::npos)
    {
        const std::string line = m_text.substr(0, end);
        m_text.erase(0, end + 1);
        Report(line);
    }
}

/**
 * Servers do not tell which entries are on disk. So an entry counts as being there once a write of
 * the probe that began after it has ended, or when the probe rests, as it does on a quick disk.
 *
 * @return whether the line is one of the probe
 */
bool
RealServer::TakeWrite(const std::string& line)
{
    std::istringstream words(line);
    std::string word;
    double seconds = 0;
    words >> word;
    if (word == "writing")
    {
        Cpu()->Vitals().OnWriteBegin();
        m_beforeWrite = m_progress.progress;
        m_durable = m_durable.value_or(m_beforeWrite);
    }
    else if (word == "wrote" && words >> seconds)
    {
        Cpu()->Vitals().OnWriteEnd(Seconds(seconds));
        m_durable = m_beforeWrite;
    }
    else if (word == "resting")
    {
        m_durable.reset();
    }
    else
    {
        return false;
    }
    m_progress.durable = std::min(m_progress.progress, m_durable.value_or(m_progress.progress));
    return true;
}

void
RealServer::Report(const std::string& line)
{
    if (line == "ended")
    {
        std::cerr << "consensus-scenario: server " << m_setup.id << " ended by itself, see "
                  << m_setup.log << std::endl;
        Crash();
        return;
    }
    if (TakeWrite(line))
    {
        return;
    }
    std::istringstream words(line);
    ConsensusProgress progress;
    ConsensusStanding standing;
    if (!(words >> progress.attempt >> progress.progress >> progress.settled >> standing.role))
    {
        NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " server " << m_setup.id
                               << " says: " << line);
        m_malformedTrace(m_setup.id, "status line that makes no sense");
        return;
    }
    progress.durable = std::min(progress.progress, m_durable.value_or(progress.progress));
    progress.coordinator = standing.role == "leader";
    standing.attempt = progress.attempt;
    standing.coordinator = progress.coordinator;
    const bool isSettled = progress.settled > m_progress.settled;
    const bool isNew = standing.role != m_standing.role || standing.attempt != m_standing.attempt;
    m_progress = progress;
    if (isNew)
    {
        m_standing = standing;
        m_standingTrace(m_setup.id, standing);
    }
    if (isSettled)
    {
        m_commitTrace(m_setup.id, progress.settled);
    }
}

} // namespace ns3
