#ifndef FAILURE_DETECTOR_H
#define FAILURE_DETECTOR_H

#include "peer-arrival.h"
#include "signed-entry.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3::detection
{

/**
 * Suspicion of one peer by one observer (Chandra & Toueg 1996). Pure: the caller brings the time.
 *
 * Decisions are events, not polls: the host sets a timer for Deadline() and asks again when it
 * fires, and after every arrival.
 */
class FailureDetector
{
  public:
    virtual ~FailureDetector() = default;

    /**
     * Observation begins. A peer that is never heard from is judged as if a heartbeat had arrived
     * now; without Start() nothing is suspected before the first heartbeat.
     */
    virtual void Start(Nanos now) = 0;

    /** Takes a message from the peer; arrivals come in order of their arrival time. */
    virtual void OnArrival(const PeerArrival& arrival) = 0;

    /**
     * Takes an entry that was agreed on, with what the peer did for it; only from the validators of
     * a chain. Most detectors do not ask.
     */
    virtual void OnEntry(const SignedEntry& /* entry */)
    {
    }

    /** @return the level of suspicion at `now`, on the detector's own scale, rising. */
    virtual double Level(Nanos now) const = 0;

    /** @return whether the peer is suspected at `now`, which is at or after the last arrival. */
    virtual bool Suspects(Nanos now) const = 0;

    /**
     * @return the first moment at which Suspects() holds if nothing more arrives; may lie in the
     *         past; nothing if that will never happen (before warm-up, say)
     */
    virtual std::optional<Nanos> Deadline() const = 0;
};

/** Parameters by key, as written in NAME:key=value,... (doc/reference/options.md). */
using DetectorParameters = std::map<std::string, std::string>;

/** Period of heartbeats where nobody says otherwise: the heartbeat monitor's default. */
constexpr Nanos DEFAULT_HEARTBEAT_PERIOD = std::chrono::milliseconds(100);

class SilenceRecord;

/**
 * What the detectors of one kind at one observer remember together, of all its peers. A host that
 * runs detectors has one for each kind, that is for each name with its parameters, and makes it
 * anew in every life of the observer's process.
 */
struct ObserverMemory
{
    std::shared_ptr<SilenceRecord> silences; //!< of longest-silence; the first detector makes it
    //! Of any other kind, in a type of its own. It outlives the process, as a file would; who uses
    //! it has to mind that time went by.
    std::shared_ptr<void> kept;
};

/**
 * Makes a classical detector.
 *
 * | name | key | default | meaning |
 * |---|---|---|---|
 * | fixed-timeout | timeout | 500ms | silence after which the peer is suspected |
 * | chen-nfd-s, chen-nfd-e | alpha | 200ms | margin after a heartbeat is sent (NFD-S) or expected |
 * | chen-nfd-e | window | 32 | heartbeats that the expected arrival is estimated from |
 * | bertier | gamma | 0.1 | weight of the newest error |
 * | | beta | 1 | weight of the delay in the margin |
 * | | phi | 4 | weight of its deviation |
 * | | window | 1000 | as above |
 * | phi-gaussian, phi-logistic | threshold | 8 | phi from which on the peer is suspected |
 * | | window | 1000 | intervals remembered |
 * | | min-std | 10ms | floor of the standard deviation |
 * | | pause | 0s | added to the mean: a pause that is acceptable |
 * | | first | the period | estimate of the interval before there are any |
 * | cassandra | threshold | 8 | silence / mean / ln 10 above which the peer is suspected |
 * | | window | 1000 | intervals remembered |
 * | two-window | margin | 200ms | after the later of two expected arrivals |
 * | | short, long | 1, 1000 | heartbeats that they are estimated from |
 * | dynatune | safety | 2 | standard deviations added |
 * | | reliability | 0.999 | chance to hear one of the heartbeats that the timeout covers |
 * | | window | 1000 | heartbeats measured |
 * | adr | timeout | 500ms | silence after which the peer is suspected |
 * | | late | 5 | late heartbeats in a row from which on it is, if it gets less done |
 * | | margin | 1ms | later than the 99th percentile is late |
 * | | window | 100 | heartbeats that this is taken from |
 * | longest-silence | factor | 1.3 | of the longest healthy silence of any peer: the timeout |
 * | | window | 10min | to look back on |
 * | | floor | 1.1 periods | least timeout |
 * | | ceiling | 2s | longest timeout; a silence of that length is not healthy |
 * | recent-delay | timeout | 500ms | silence that is always tolerated |
 * | | window | 5s | in which the slowest heartbeat makes it longer |
 * | those with a period | period | the heartbeats' | between two of them |
 * | all | gossip | none | not for the detector: see GossipQuorum() |
 *
 * Times are written as ns-3 writes them (500ms); a bare number is seconds.
 *
 * @param name one of FailureDetectorNames()
 * @param parameters the detector's own keys; those left out have their defaults
 * @param period mean time between two heartbeats, above 0
 * @param memory what the detector shares with others of its kind at the same observer; null where
 *        it remembers its own peer alone
 * @throws std::invalid_argument naming an unknown detector, an unknown key or a bad value, and what
 *         was expected
 */
std::unique_ptr<FailureDetector> MakeFailureDetector(const std::string& name,
                                                     const DetectorParameters& parameters,
                                                     Nanos period = DEFAULT_HEARTBEAT_PERIOD,
                                                     ObserverMemory* memory = nullptr);

/** A detector as a user asks for it. */
struct DetectorSpec
{
    std::string name;              //!< of the detector
    DetectorParameters parameters; //!< its keys
};

/**
 * @param text NAME[:key=value,...]
 * @throws std::invalid_argument where a part has no `=`, an empty or a repeated key; whether name,
 *         keys and values are good is for MakeFailureDetector() to say
 */
DetectorSpec ParseDetectorSpec(const std::string& text);

/** @return the name that a detector's key has in files */
std::string StoredKey(const std::string& detector, const std::string& key);

/**
 * Any detector can be combined over observers (SuspicionGossip), which its key `gossip` asks for.
 * @return how many observers have to suspect a peer, from 1 to SuspectSet::MAX_SERVER; 0 where the
 *         key is missing and each observer decides by itself
 * @throws std::invalid_argument where it is no such number
 */
uint32_t GossipQuorum(const DetectorSpec& spec);

/**
 * @return the names that MakeFailureDetector() knows: the module's own in the order of the
 *         documentation, then registered ones
 */
const std::vector<std::string>& FailureDetectorNames();

/**
 * @param name one of FailureDetectorNames()
 * @return the detector's own keys, by the alphabet
 */
std::vector<std::string> FailureDetectorKeys(const std::string& name);

class DetectorParameterReader;

/**
 * Makes a detector, and asks `keys` for every key that it has: others are refused when it returns.
 * The rest is as for MakeFailureDetector().
 */
using FailureDetectorFactory =
    std::function<std::unique_ptr<FailureDetector>(DetectorParameterReader& keys,
                                                   Nanos period,
                                                   ObserverMemory& memory)>;

/**
 * Makes a detector of one's own known, so that it can be asked for by name wherever the module's
 * own can: in options, helpers and recordings. Call it in main(), before anything else.
 *
 * @param name letters, digits, - and _; no other detector's
 * @param make makes one for each pair of observer and peer
 * @throws std::invalid_argument where the name is none, or taken
 */
void RegisterFailureDetector(const std::string& name, FailureDetectorFactory make);

/**
 * Likewise, for a class with a constructor that takes `(DetectorParameterReader& keys, Nanos
 * period)`: examples/a-detector-of-your-own.cc.
 */
template <typename Detector>
void
RegisterFailureDetector(const std::string& name)
{
    RegisterFailureDetector(
        name,
        [](DetectorParameterReader& keys, Nanos period, ObserverMemory& /* memory */) {
            return std::make_unique<Detector>(keys, period);
        });
}

} // namespace ns3::detection

#endif /* FAILURE_DETECTOR_H */
