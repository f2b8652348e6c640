#include "run-recorder.h"

#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"

#include "ns3/raft-events.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

RunRecorder::RunRecorder(const Files& files, Time ready)
    : m_files(files),
      m_neuralFiles(files),
      m_heartbeatFiles(files),
      m_proofFile(files.Open("proofs.csv", "time_s,observer,accused,rule,term,index,witness")),
      m_reasonFile(files.Open("reasons.csv", "time_s,observer,target,detector,reason"))
{
    m_record.latestCommit = ready;
    if (ready > Simulator::Now())
    {
        Simulator::Schedule(ready - Simulator::Now(), &RunRecorder::RestartCounts, this);
    }
    ScheduleAfterWarmUp([this] {
        if (!WarmUpEnd().IsZero())
        {
            RestartCounts();
            WriteLastingSuspicions();
        }
    });
    if (!files.folder.empty())
    {
        m_suspicionFile =
            std::make_unique<RowWriter>(files.PathOf("suspicions.csv"),
                                        "time_s,observer,target,detector,suspected,level");
    }
}

/** Figures leave out what happens until the network is ready, and the warm-up. */
void
RunRecorder::RestartCounts()
{
    m_record.earlyCommits = m_record.commits;
    m_record.latestCommit = Max(m_record.latestCommit, Simulator::Now());
    m_record.longestPause = Time(0);
    m_record.malformed = 0;
    m_record.messages = 0;
    m_record.messageBytes = 0;
    m_record.heartbeats.clear();
    m_record.failedTransfers.clear();
    for (auto& [detector, counts] : m_record.reasons)
    {
        counts = {};
    }
    m_earlyBytes = BytesPerServer();
}

/** Those that began in the warm-up are written as if they began at its end. */
void
RunRecorder::WriteLastingSuspicions()
{
    for (const auto& [key, opinion] : m_opinions)
    {
        if (opinion.suspected)
        {
            WriteSuspicion(key.second, key.first, opinion);
        }
    }
}

void
RunRecorder::WatchVotes(std::vector<uint64_t> powers, Time roundTrip)
{
    m_power = std::make_unique<VotingPower>(std::move(powers), roundTrip);
}

void
RunRecorder::WatchServer(Ptr<ConsensusServer> server)
{
    if (m_power)
    {
        m_power->Watch(server);
    }
    server->TraceConnectWithoutContext("Standing", MakeCallback(&RunRecorder::OnStanding, this));
    server->TraceConnectWithoutContext("Life", MakeCallback(&RunRecorder::OnLife, this));
    server->TraceConnectWithoutContext("Commit", MakeCallback(&RunRecorder::OnCommit, this));
    server->TraceConnectWithoutContext("Malformed", MakeCallback(&RunRecorder::OnMalformed, this));
    server->TraceConnectWithoutContext("MessageSent",
                                       MakeCallback(&RunRecorder::OnMessageSent, this));
    ++m_servers;
    // Only of servers that sign what they say.
    server->TraceConnectWithoutContext("Proof", MakeCallback(&RunRecorder::OnProof, this));
    // Only of simulated Raft.
    server->TraceConnectWithoutContext("FailedTransfer",
                                       MakeCallback(&RunRecorder::OnFailedTransfer, this));
    const auto act = [this](uint32_t leader, const raft::Action&) {
        m_record.actions.emplace_back(Simulator::Now(), leader);
    };
    server->TraceConnectWithoutContext("Action",
                                       Callback<void, uint32_t, const raft::Action&>(act));
}

void
RunRecorder::WatchClient(Ptr<Application> client)
{
    client->TraceConnectWithoutContext("Operation", MakeCallback(&RunRecorder::OnOperation, this));
    client->TraceConnectWithoutContext("Malformed", MakeCallback(&RunRecorder::OnMalformed, this));
}

void
RunRecorder::WatchMonitor(Ptr<HeartbeatMonitor> monitor)
{
    WatchMalformed(monitor);
    monitor->TraceConnectWithoutContext("Tx", MakeCallback(&RunRecorder::OnHeartbeatSent, this));
    m_heartbeatFiles.Watch(monitor);
}

void
RunRecorder::WatchObserver(Ptr<NeuralObserver> observer)
{
    m_neuralFiles.Watch(observer);
}

void
RunRecorder::WatchDetector(uint32_t observer,
                           detection::SuspicionSource& detector,
                           Ptr<DatagramProcess> carrier)
{
    WatchMalformed(carrier);
    m_carriers[detector.Label()].push_back(carrier);
    detector.Listen([this, observer, label = detector.Label()](uint32_t target,
                                                               const detection::Opinion& opinion) {
        OnSuspicion(observer, target, label, opinion);
    });
}

void
RunRecorder::WatchMalformed(Ptr<DatagramProcess> process)
{
    if (m_processes.insert(process).second)
    {
        process->TraceConnectWithoutContext("Malformed",
                                            MakeCallback(&RunRecorder::OnMalformedDatagram, this));
    }
}

void
RunRecorder::WatchLateness(const NodeContainer& hosts)
{
    m_lateness = std::make_unique<LatenessWatch>(hosts);
}

void
RunRecorder::WatchVerdicts(Ptr<NeuralFailureDetector> detector)
{
    detector->TraceConnectWithoutContext(
        "Deadline",
        Callback<void, uint32_t, detection::Reason>(
            [counts = &m_record.reasons[detector->Label()]](uint32_t, detection::Reason reason) {
                ++counts->deadlines.at(static_cast<std::size_t>(reason));
            }));
    detector->TraceConnectWithoutContext(
        "Verdict",
        Callback<void, const NeuralVerdict&>(
            [this, label = detector->Label()](const NeuralVerdict& verdict) {
                OnVerdict(label, verdict);
            }));
}

void
RunRecorder::OnStanding(uint32_t server, const ConsensusStanding& standing)
{
    m_record.standings.push_back({Simulator::Now(), server, standing, true});
    if (standing.coordinator)
    {
        m_leaders.try_emplace(server);
    }
    else
    {
        m_leaders.erase(server);
    }
}

void
RunRecorder::OnLife(uint32_t server, bool up)
{
    if (m_record.standings.empty() && !m_lateness) // simulated servers may start late
    {
        m_record.latestCommit = Max(m_record.latestCommit, Simulator::Now());
    }
    m_record.standings.push_back({Simulator::Now(), server, {}, up});
    m_leaders.erase(server);
    for (auto& [key, last] : m_lastClass)
    {
        // A process that is down reports nothing.
        if (const auto& [detector, pair] = key; !up && pair.first == server)
        {
            last = detection::FailureClass::HEALTHY;
            m_record.classes.push_back({Simulator::Now(), pair, detector, last});
        }
    }
}

void
RunRecorder::OnCommit(uint32_t server, uint64_t settled)
{
    const Time now = Simulator::Now();
    bool isNews = settled > m_record.commits;
    if (const auto leader = m_leaders.find(server); leader != m_leaders.end())
    {
        std::optional<std::size_t>& place = leader->second;
        if (!place)
        {
            place = m_record.leaders.size();
            m_record.leaders.push_back({now, now, server});
            isNews = true;
        }
        m_record.leaders[*place].last = now;
    }
    if (isNews)
    {
        m_record.commitLog.Add({ToNanos(now), server, settled});
    }
    if (settled > m_record.commits)
    {
        m_record.firstCommit = m_record.firstCommit.value_or(now);
        m_record.longestPause = std::max(m_record.longestPause, now - m_record.latestCommit);
        m_record.latestCommit = now;
        m_record.commits = settled;
    }
}

void
RunRecorder::OnMessageSent(uint32_t /* from */, uint32_t to, uint32_t bytes)
{
    if (to <= m_servers)
    {
        ++m_record.messages;
        m_record.messageBytes += bytes;
    }
}

void
RunRecorder::OnFailedTransfer(uint32_t server, uint32_t /* target */, bool stepsDown)
{
    m_record.failedTransfers.push_back({Simulator::Now(), server, stepsDown});
}

void
RunRecorder::OnProof(uint32_t server, const evidence::Proof& proof)
{
    m_record.proofs.push_back({Simulator::Now(), server, proof.accused, proof.rule, proof.term});
    if (m_proofFile)
    {
        m_proofFile->Add(Simulator::Now(),
                         server,
                         proof.accused,
                         std::string(evidence::RuleName(proof.rule)) + ',' +
                             std::to_string(proof.term) + ',' + std::to_string(proof.index) + ',' +
                             std::to_string(proof.witness));
    }
}

void
RunRecorder::OnMalformed(uint32_t, const char*)
{
    ++m_record.malformed;
}

void
RunRecorder::OnMalformedDatagram(uint64_t, const std::string&)
{
    ++m_record.malformed;
}

void
RunRecorder::OnOperation(const ClientOperation& operation)
{
    const Time end = operation.known ? operation.ret : Simulator::Now();
    m_record.requests.Add({ToNanos(operation.call),
                           ToNanos(end - operation.call),
                           operation.known,
                           operation.put,
                           operation.cutOff,
                           operation.client});
    if (m_files.Writes("history.ndjson") && operation.call >= WarmUpEnd())
    {
        m_history.Add(operation);
    }
}

void
RunRecorder::OnHeartbeatSent(uint32_t from, uint32_t to, uint64_t /* sequence */)
{
    ++m_record.heartbeats[{to, from}];
}

void
RunRecorder::OnSuspicion(uint32_t observer,
                         uint32_t target,
                         const std::string& detector,
                         const detection::Opinion& opinion)
{
    const Time now = Simulator::Now();
    auto& minds = m_record.minds[detector][{observer, target}];
    const bool wasOverdue =
        std::exchange(m_opinions[{detector, {observer, target}}], opinion).overdue;
    if ((opinion.failureClass || opinion.overdue != wasOverdue) &&
        opinion.suspected == (!minds.empty() && minds.back().suspected))
    {
        return; // another class, which verdicts tell, or advice for elections
    }
    minds.push_back({ToNanos(now), opinion.suspected});
    if (opinion.reason != detection::Reason::NONE)
    {
        ++m_record.reasons[detector].suspicions.at(static_cast<std::size_t>(opinion.reason));
    }
    WriteSuspicion({observer, target}, detector, opinion);
}

void
RunRecorder::WriteSuspicion(ObserverPair pair,
                            const std::string& detector,
                            const detection::Opinion& opinion)
{
    const Time now = Simulator::Now();
    if (m_suspicionFile)
    {
        m_suspicionFile->Add(now,
                             pair.first,
                             pair.second,
                             FormatFileText(detector) + (opinion.suspected ? ",1," : ",0,") +
                                 FormatFileNumber(opinion.level));
    }
    if (m_reasonFile && opinion.reason != detection::Reason::NONE)
    {
        m_reasonFile->Add(now,
                          pair.first,
                          pair.second,
                          FormatFileText(detector) + ',' + detection::ReasonName(opinion.reason));
    }
}

void
RunRecorder::OnVerdict(const std::string& detector, const NeuralVerdict& verdict)
{
    const ObserverPair pair{verdict.observer, verdict.target};
    auto [last, first] = m_lastClass.try_emplace({detector, pair});
    if (first || last->second != verdict.failureClass)
    {
        last->second = verdict.failureClass;
        m_record.classes.push_back({Simulator::Now(), pair, detector, verdict.failureClass});
    }
    m_neuralFiles.AddVerdict(detector, verdict);
}

std::map<std::string, double>
RunRecorder::BytesPerServer() const
{
    std::map<std::string, double> means;
    for (const auto& [detector, carriers] : m_carriers)
    {
        double bytes = 0;
        for (const Ptr<DatagramProcess>& carrier : carriers)
        {
            bytes += static_cast<double>(carrier->GetSentBytes());
        }
        means[detector] = bytes / static_cast<double>(carriers.size());
    }
    return means;
}

const RunRecord&
RunRecorder::GetRecord()
{
    for (const auto& [detector, bytes] : BytesPerServer())
    {
        m_record.bytesPerServer[detector] = bytes - m_earlyBytes[detector];
    }
    if (m_power)
    {
        m_record.leastMargin = m_power->GetLeastMargin();
    }
    if (m_lateness)
    {
        m_record.lateness = m_lateness->OfSimulator();
        m_record.began = m_lateness->Began();
        m_record.turns = m_lateness->OfHosts();
    }
    return m_record;
}

} // namespace ns3
