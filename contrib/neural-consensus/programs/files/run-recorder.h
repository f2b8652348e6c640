#ifndef RUN_RECORDER_H
#define RUN_RECORDER_H

#include "heartbeat-files.h"
#include "history-file.h"
#include "lateness-watch.h"
#include "neural-files.h"
#include "programs/judge/congestion.h"
#include "programs/judge/natural-silences.h"
#include "programs/truth/fault-labeller.h"
#include "run-record.h"
#include "voting-power.h"

#include "ns3/suspicion-source.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Listens to a run through trace sources, writes its files (doc/reference/files.md) and keeps what
 * the summary is made of. Nothing that it does feeds back into the run.
 */
class RunRecorder
{
  public:
    using Files = ChosenFiles;

    /**
     * @param files which to write; throws where one cannot be written
     * @param ready when the network is, and servers start
     */
    RunRecorder(const Files& files, Time ready);

    RunRecorder(const RunRecorder&) = delete;
    RunRecorder& operator=(const RunRecorder&) = delete;

    /** Has the votes of a chain counted; before its servers are watched. */
    void WatchVotes(std::vector<uint64_t> powers, Time roundTrip = Time(0));
    void WatchServer(Ptr<ConsensusServer> server);
    /** @param client with the trace sources Operation and Malformed */
    void WatchClient(Ptr<Application> client);
    void WatchMonitor(Ptr<HeartbeatMonitor> monitor);
    void WatchObserver(Ptr<NeuralObserver> observer);
    /**
     * @param observer server that the detector judges for
     * @param detector whose changes of mind are written down
     * @param carrier of the messages that it lives on
     */
    void WatchDetector(uint32_t observer,
                       detection::SuspicionSource& detector,
                       Ptr<DatagramProcess> carrier);
    /** Has it measured how late the simulator and its real hosts are, in a run in real time. */
    void WatchLateness(const NodeContainer& hosts);
    /** Has the verdicts written down, too. */
    void WatchVerdicts(Ptr<NeuralFailureDetector> detector);

    /**
     * Ends the recording: completes all files.
     * @param log what was broken
     * @param labels the truth about it
     * @param ticks period of the rows of labels.csv
     * @param pairs who watches whom
     * @param end of the run
     * @param silences that no fault has caused
     * @param congestion what was slow or busy without a fault
     */
    void Commit(const faults::FaultLog& log,
                const faults::FaultLabeller& labels,
                Time ticks,
                const std::vector<std::pair<uint32_t, uint32_t>>& pairs,
                Time end,
                const judge::NaturalSilences& silences = {},
                const std::vector<judge::Congestion>& congestion = {});

    /** @return what happened so far; valid as long as the recorder */
    const RunRecord& GetRecord();

  private:
    void OnStanding(uint32_t server, const ConsensusStanding& standing);
    void OnLife(uint32_t server, bool up);
    void OnCommit(uint32_t server, uint64_t settled);
    void OnMessageSent(uint32_t from, uint32_t to, uint32_t bytes);
    void OnFailedTransfer(uint32_t server, uint32_t target, bool stepsDown);
    void OnProof(uint32_t server, const evidence::Proof& proof);
    void OnMalformed(uint32_t server, const char* reason);
    void OnMalformedDatagram(uint64_t count, const std::string& reason);
    void OnOperation(const ClientOperation& operation);
    void OnHeartbeatSent(uint32_t from, uint32_t to, uint64_t sequence);
    void OnSuspicion(uint32_t observer,
                     uint32_t target,
                     const std::string& detector,
                     const detection::Opinion& opinion);
    void OnVerdict(const std::string& detector, const NeuralVerdict& verdict);
    void RestartCounts();
    void WriteLastingSuspicions();
    std::map<std::string, double> BytesPerServer() const;
    void WatchMalformed(Ptr<DatagramProcess> process);
    void WriteTruth(const char* name,
                    faults::TruthColumns columns,
                    Time ticks,
                    std::vector<ObserverPair> pairs,
                    Time end) const;
    void WriteSuspicion(ObserverPair pair,
                        const std::string& detector,
                        const detection::Opinion& opinion);
    void WriteCommits() const;
    void WriteRoles();

    Files m_files;
    NeuralFiles m_neuralFiles;
    HeartbeatFiles m_heartbeatFiles;
    HistoryFile m_history;
    std::unique_ptr<RowWriter> m_proofFile;
    std::unique_ptr<RowWriter> m_reasonFile;
    std::unique_ptr<RowWriter> m_suspicionFile;
    std::unique_ptr<VotingPower> m_power;      //!< null where nobody asked
    std::unique_ptr<LatenessWatch> m_lateness; //!< null where nobody asked
    RunRecord m_record;
    uint32_t m_servers{0}; //!< that are watched, with the ids from 1
    /** Servers that lead, with their place in RunRecord::leaders once they have committed. */
    std::map<uint32_t, std::optional<std::size_t>> m_leaders;
    std::map<std::pair<std::string, ObserverPair>, detection::FailureClass> m_lastClass;
    std::map<std::pair<std::string, ObserverPair>, detection::Opinion>
        m_opinions;                             //!< the last ones
    std::map<std::string, double> m_earlyBytes; //!< by detector, before the figures begin
    std::map<std::string, std::vector<Ptr<DatagramProcess>>> m_carriers; //!< by detector
    std::set<Ptr<DatagramProcess>> m_processes; //!< whose malformed messages are counted
};

} // namespace ns3

#endif /* RUN_RECORDER_H */
