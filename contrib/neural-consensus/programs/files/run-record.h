#ifndef RUN_RECORD_H
#define RUN_RECORD_H

#include "model/detector/classical/qos-metrics.h"
#include "model/detector/neural/decider.h"
#include "model/detector/neural/holds.h"
#include "spool.h"

#include "ns3/consensus-server.h"
#include "ns3/evidence-statement.h"
#include "ns3/failure-class.h"
#include "ns3/nstime.h"
#include "ns3/suspicion-reason.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** (observer, target) */
using ObserverPair = std::pair<uint32_t, uint32_t>;

/** A detector put a peer into another class. */
struct ClassRecord
{
    Time time; //!< when the verdict was there
    ObserverPair pair;
    std::string detector;
    detection::FailureClass failureClass{detection::FailureClass::HEALTHY};
};

/** How often each detection::Reason has decided for a neural detector. */
struct ReasonCounts
{
    using Counts = std::array<uint64_t, detection::REASON_COUNT>;

    Counts deadlines{};
    Counts suspicions{};
};

/** What a summary says of the model of a neural detector. */
struct ModelInUse
{
    neural::ResolvedDetector detector;
    std::optional<neural::ForecastOrigin> origin; //!< of the forecast, if it decides
    std::string decider;                          //!< of its suspicions, in words
    neural::Holds holds{};                        //!< of its incidents
    double anomalyThreshold{0};                   //!< 0 where none was measured
};

/** A server took another role, or its process another life. */
struct StandingRecord
{
    Time time;
    uint32_t server{0};
    ConsensusStanding standing; //!< empty where the process started or died
    bool up{true};
};

/** When a leader committed entries, between its election and its end. */
struct LeaderCommits
{
    Time first;
    Time last;
    uint32_t server{0};
};

/** A server is the first to commit an entry or a block, or a leader makes its first commit. */
struct CommitRecord
{
    Nanos time{};
    uint64_t server{0};
    uint64_t index{0};
};

/** A leader's own transfer of leadership has timed out. */
struct FailedTransferRecord
{
    Time time;
    uint32_t leader{0};
    bool stepsDown{false};
};

/** A client's request that has ended. */
struct RequestRecord
{
    Nanos call{};   //!< when it was made
    Nanos waited{}; //!< until its answer, or until it was given up or cut off
    bool isAnswered{false};
    bool isWrite{false};
    bool isCutOff{false}; //!< still under way when its client stopped
    uint32_t client{0};
};

/** A server found a proof against another one. */
struct ProofRecord
{
    Time time;
    uint32_t observer{0};
    uint32_t accused{0};
    evidence::Rule rule{evidence::Rule::DOUBLE_VOTE};
    uint64_t term{0};
};

/** What happened in a run, as far as its summary needs it; in order of time. */
struct RunRecord
{
    /** Changes of mind, by detector and pair. */
    std::map<std::string, std::map<ObserverPair, std::vector<detection::SuspicionChange>>> minds;
    std::map<std::string, ReasonCounts> reasons; //!< by neural detector
    std::vector<ClassRecord> classes;
    std::vector<StandingRecord> standings;
    std::vector<FailedTransferRecord> failedTransfers; //!< after the warm-up
    std::vector<ProofRecord> proofs;
    std::vector<std::pair<Time, uint32_t>> actions; //!< when which leader acted on a detector
    Spool<CommitRecord> commitLog;
    Spool<RequestRecord> requests;                //!< all, in the order of their ends
    std::vector<LeaderCommits> leaders;           //!< those that committed
    std::optional<Time> firstCommit;              //!< of the run
    std::map<ObserverPair, uint64_t> heartbeats;  //!< that the target sent to the observer
    std::map<std::string, double> bytesPerServer; //!< of a detector's messages, in the mean
    uint64_t commits{0};                          //!< last entry that any server knew committed
    uint64_t earlyCommits{0};                     //!< of them, those before the figures begin
    Time latestCommit;                            //!< when the first one knew that, or the start
    Time longestPause;                            //!< before any of them, from the start on
    std::vector<Time> lateness; //!< of a simulator in real time, sorted; otherwise empty
    std::chrono::system_clock::time_point began; //!< date of the start, of such a simulator
    std::vector<Time> turns;                     //!< that real hosts waited for a processor, sorted
    std::optional<double> leastMargin;           //!< VotingPower::GetLeastMargin(), of a chain
    uint64_t messages{0};                        //!< that simulated servers sent to each other
    uint64_t messageBytes{0}; //!< of them, without the headers of UDP, TCP and IP
    uint64_t malformed{0};    //!< packets dropped because they were no good

    /** @return a detector's changes of mind about a pair; none where it always trusted */
    const std::vector<detection::SuspicionChange>& MindOf(const std::string& detector,
                                                          ObserverPair pair) const
    {
        static const std::vector<detection::SuspicionChange> trust;
        const auto pairs = minds.find(detector);
        if (pairs == minds.end())
        {
            return trust;
        }
        const auto mind = pairs->second.find(pair);
        return mind == pairs->second.end() ? trust : mind->second;
    }
};

} // namespace ns3

#endif /* RUN_RECORD_H */
