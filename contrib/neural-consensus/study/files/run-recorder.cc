#include "run-recorder.h"

#include "model/host/nanos.h"
#include "model/net/host-id.h"
#include "model/neural/silence-watch.h"
#include "model/neural/symptom-label.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

std::string
ObservationHeader(neural::Profile profile)
{
    std::string header = "time_s,observer,target";
    for (const auto& name : neural::FeatureNames(profile))
    {
        header += "," + name;
    }
    return header;
}

std::string
VerdictHeader()
{
    std::string header = "time_s,observer,target,class,confidence,anomaly";
    for (std::string name : neural::FailureClassNames())
    {
        std::replace(name.begin(), name.end(), '-', '_');
        header += ",p_" + name;
    }
    return header + ",detector,tick_class";
}

std::string
SilenceHeader()
{
    std::string header = "time_s,observer,target,hearing,seconds,stands_for";
    for (std::size_t i = 1; i <= std::tuple_size_v<neural::SilenceScales>; ++i)
    {
        header += ",scale_" + std::to_string(i);
    }
    return header;
}

} // namespace

RunRecorder::RunRecorder(const Files& files, Time ready)
    : m_files(files)
{
    m_record.latestCommit = ready;
    if (m_files.folder.empty())
    {
        return;
    }
    m_suspicionFile =
        std::make_unique<RowWriter>(PathOf("suspicions.csv"),
                                    "time_s,observer,target,detector,suspected,level");
    if (Writes("verdicts.csv"))
    {
        m_verdictFile = std::make_unique<RowWriter>(PathOf("verdicts.csv"), VerdictHeader());
    }
    if (Writes("observations.csv"))
    {
        m_observationFile = std::make_unique<RowWriter>(PathOf("observations.csv"),
                                                        ObservationHeader(m_files.profile));
    }
    if (Writes("labels-symptom.csv"))
    {
        m_symptomFile = std::make_unique<RowWriter>(PathOf("labels-symptom.csv"),
                                                    "time_s,observer,target,label");
    }
    if (Writes("silences.csv"))
    {
        m_silenceFile = std::make_unique<RowWriter>(PathOf("silences.csv"), SilenceHeader());
    }
    if (Writes("proofs.csv"))
    {
        m_proofFile =
            std::make_unique<RowWriter>(PathOf("proofs.csv"),
                                        "time_s,observer,accused,rule,term,index,witness");
    }
}

bool
RunRecorder::Writes(const char* name) const
{
    return m_files.names.count(name) > 0;
}

std::string
RunRecorder::PathOf(const char* name) const
{
    return m_files.folder + "/" + name;
}

void
RunRecorder::WatchVotes(std::vector<uint64_t> powers)
{
    m_power = std::make_unique<VotingPower>(std::move(powers));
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
    // Only of servers that sign what they say.
    server->TraceConnectWithoutContext("Proof", MakeCallback(&RunRecorder::OnProof, this));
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
    if (!Writes("heartbeats.csv") && !Writes("round-trips.csv"))
    {
        return;
    }
    const uint32_t host = HostIdOf(monitor->GetNode());
    m_watched[host] = monitor->GetWatched();
    std::sort(m_watched[host].begin(), m_watched[host].end());
    monitor->TraceConnectWithoutContext(
        "Arrival",
        Callback<void, const detection::PeerArrival&>(
            [this, host](const detection::PeerArrival& arrival) { OnArrival(host, arrival); }));
}

void
RunRecorder::WatchObserver(Ptr<NeuralObserver> observer)
{
    if (m_observationFile)
    {
        observer->TraceConnectWithoutContext("Observation",
                                             MakeCallback(&RunRecorder::OnObservation, this));
    }
    if (m_silenceFile)
    {
        observer->TraceConnectWithoutContext("Silence",
                                             MakeCallback(&RunRecorder::OnSilence, this));
    }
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
}

void
RunRecorder::OnLife(uint32_t server, bool up)
{
    m_record.standings.push_back({Simulator::Now(), server, {}, up});
}

void
RunRecorder::OnCommit(uint32_t, uint64_t settled)
{
    if (settled > m_record.commits)
    {
        const Time now = Simulator::Now();
        m_record.longestPause = std::max(m_record.longestPause, now - m_record.latestCommit);
        m_record.latestCommit = now;
        m_record.commits = settled;
    }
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
    m_record.operations.push_back(operation);
}

void
RunRecorder::OnHeartbeatSent(uint32_t from, uint32_t to, uint64_t sequence)
{
    ++m_record.heartbeats[{to, from}];
    const auto watches = [this](uint32_t observer, uint32_t target) {
        const auto watched = m_watched.find(observer);
        return watched != m_watched.end() &&
               std::binary_search(watched->second.begin(), watched->second.end(), target);
    };
    if (Writes("heartbeats.csv") && watches(to, from))
    {
        m_heartbeats.Send(to, from, sequence);
    }
    if (Writes("round-trips.csv") && watches(from, to))
    {
        m_roundTrips.Send(from, to, sequence);
    }
}

void
RunRecorder::OnArrival(uint32_t observer, const detection::PeerArrival& arrival)
{
    const bool isHeartbeat = arrival.kind == detection::PeerArrival::Kind::HEARTBEAT;
    if (Writes(isHeartbeat ? "heartbeats.csv" : "round-trips.csv"))
    {
        (isHeartbeat ? m_heartbeats : m_roundTrips)
            .Arrive(observer, arrival.peer, arrival.sequence);
    }
}

void
RunRecorder::OnSuspicion(uint32_t observer,
                         uint32_t target,
                         const std::string& detector,
                         const detection::Opinion& opinion)
{
    const Time now = Simulator::Now();
    auto& minds = m_record.minds[detector][{observer, target}];
    if (opinion.failureClass && opinion.suspected == (!minds.empty() && minds.back().suspected))
    {
        return; // another class, which verdicts tell
    }
    minds.push_back({ToNanos(now), opinion.suspected});
    if (m_suspicionFile)
    {
        m_suspicionFile->Add(now,
                             observer,
                             target,
                             FormatFileText(detector) + (opinion.suspected ? ",1," : ",0,") +
                                 FormatFileNumber(opinion.level));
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
    if (!m_verdictFile)
    {
        return;
    }
    m_row = detection::FailureClassName(verdict.failureClass);
    m_row += ',';
    m_row += FormatFileNumber(static_cast<float>(verdict.confidence));
    m_row += ',';
    m_row += FormatFileNumber(verdict.scores.anomaly);
    for (const float probability : verdict.scores.probability)
    {
        m_row += ',';
        m_row += FormatFileNumber(probability);
    }
    m_row += ',';
    m_row += FormatFileText(detector);
    m_row += ',';
    m_row += detection::FailureClassName(verdict.tickClass);
    m_verdictFile->Add(verdict.time, verdict.observer, verdict.target, m_row);
}

void
RunRecorder::OnObservation(Time time,
                           uint32_t observer,
                           uint32_t target,
                           const std::vector<float>& row)
{
    m_row.clear();
    for (const float feature : row)
    {
        if (!m_row.empty())
        {
            m_row += ',';
        }
        m_row += FormatFileNumber(feature);
    }
    m_observationFile->Add(time, observer, target, m_row);
    if (m_symptomFile)
    {
        neural::FeatureRow core;
        std::copy_n(row.begin(), core.size(), core.begin());
        const auto label = static_cast<std::size_t>(neural::LabelBySymptoms(core));
        m_symptomFile->Add(time, observer, target, neural::FailureClassNames()[label]);
    }
}

void
RunRecorder::OnSilence(uint32_t observer,
                       uint32_t target,
                       NeuralObserver::SilenceScope scope,
                       const neural::Silence& silence)
{
    // Of the short ones, of which there are most, one in so many is written.
    constexpr uint64_t THINNING = 500;
    constexpr std::size_t EIGHTH = 3; // scale that eight silences exceeded
    const bool isLong = silence.seconds > silence.scales[EIGHTH];
    if (!isLong && ++m_shortSilences % THINNING != 0)
    {
        return;
    }
    m_row = scope == NeuralObserver::SilenceScope::ALONE ? "alone" : "together";
    m_row += ',' + FormatFileNumber(silence.seconds) + ',' + std::to_string(isLong ? 1 : THINNING);
    for (const double scale : silence.scales)
    {
        m_row += ',' + FormatFileNumber(scale);
    }
    m_silenceFile->Add(Simulator::Now(), observer, target, m_row);
}

const RunRecord&
RunRecorder::GetRecord()
{
    for (const auto& [detector, carriers] : m_carriers)
    {
        double bytes = 0;
        for (const Ptr<DatagramProcess>& carrier : carriers)
        {
            bytes += static_cast<double>(carrier->GetSentBytes());
        }
        m_record.bytesPerServer[detector] = bytes / static_cast<double>(carriers.size());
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
