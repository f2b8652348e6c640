#include "failure-detector.h"

#include "adr-detector.h"
#include "bertier-detector.h"
#include "cassandra-detector.h"
#include "chen-detector.h"
#include "detector-parameter-reader.h"
#include "dynatune-detector.h"
#include "fixed-timeout-detector.h"
#include "longest-silence-detector.h"
#include "model/codec/name-registry.h"
#include "own-detectors.h"
#include "phi-accrual-detector.h"
#include "recent-delay-detector.h"
#include "suspect-set.h"
#include "two-window-detector.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

/**
 * @file
 * Makes the classical detectors. All ignore duplicate and overtaken heartbeats. When a peer
 * restarts, only chen-nfd-e, two-window, dynatune and adr discard the delays that they have
 * measured.
 */
namespace ns3::detection
{

namespace
{

constexpr std::size_t LONGEST_WINDOW = 1000000;

uint32_t
ReadQuorum(DetectorParameterReader& reader)
{
    return static_cast<uint32_t>(reader.Count("gossip", 0, 1, SuspectSet::MAX_SERVER));
}

std::unique_ptr<FailureDetector>
MakeFixedTimeout(DetectorParameterReader& reader, Nanos /* period */, ObserverMemory& /* memory */)
{
    const Nanos timeout = reader.Duration("timeout", std::chrono::milliseconds(500), true);
    return std::make_unique<FixedTimeoutDetector>(timeout);
}

std::unique_ptr<FailureDetector>
MakeChenNfdS(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    ChenSettings settings;
    settings.alpha = reader.Duration("alpha", settings.alpha, false);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<ChenNfdSDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeChenNfdE(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    ChenSettings settings;
    settings.alpha = reader.Duration("alpha", settings.alpha, false);
    settings.window = reader.Count("window", settings.window, 1, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<ChenNfdEDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeBertier(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    BertierSettings settings;
    settings.gamma = reader.PositiveNumber("gamma", settings.gamma);
    settings.beta = reader.PositiveNumber("beta", settings.beta);
    settings.phi = reader.PositiveNumber("phi", settings.phi);
    settings.window = reader.Count("window", settings.window, 1, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<BertierDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakePhi(DetectorParameterReader& reader, Nanos period, PhiTail tail)
{
    PhiAccrualSettings settings;
    settings.tail = tail;
    settings.threshold = reader.PositiveNumber("threshold", settings.threshold);
    settings.window = reader.Count("window", settings.window, 2, LONGEST_WINDOW);
    settings.minStd = reader.Duration("min-std", settings.minStd, true);
    settings.pause = reader.Duration("pause", settings.pause, false);
    settings.first = reader.Duration("first", period, true);
    return std::make_unique<PhiAccrualDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakePhiGaussian(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    return MakePhi(reader, period, PhiTail::GAUSSIAN);
}

std::unique_ptr<FailureDetector>
MakePhiLogistic(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    return MakePhi(reader, period, PhiTail::LOGISTIC);
}

std::unique_ptr<FailureDetector>
MakeCassandra(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    CassandraSettings settings;
    settings.threshold = reader.PositiveNumber("threshold", settings.threshold);
    settings.window = reader.Count("window", settings.window, 1, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<CassandraDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeTwoWindow(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    TwoWindowSettings settings;
    settings.margin = reader.Duration("margin", settings.margin, false);
    settings.shortWindow = reader.Count("short", settings.shortWindow, 1, LONGEST_WINDOW);
    settings.longWindow = reader.Count("long", settings.longWindow, 1, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<TwoWindowDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeDynatune(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    DynatuneSettings settings;
    settings.safety = reader.PositiveNumber("safety", settings.safety);
    settings.reliability = reader.PositiveNumber("reliability", settings.reliability);
    settings.window = reader.Count("window", settings.window, 2, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<DynatuneDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeAdr(DetectorParameterReader& reader, Nanos period, ObserverMemory& /* memory */)
{
    AdrSettings settings;
    settings.timeout = reader.Duration("timeout", settings.timeout, true);
    settings.late = reader.Count("late", settings.late, 1, LONGEST_WINDOW);
    settings.margin = reader.Duration("margin", settings.margin, false);
    settings.window = reader.Count("window", settings.window, 10, LONGEST_WINDOW);
    settings.period = reader.Duration("period", period, true);
    return std::make_unique<AdrDetector>(settings);
}

std::unique_ptr<FailureDetector>
MakeLongestSilence(DetectorParameterReader& reader, Nanos period, ObserverMemory& memory)
{
    LongestSilenceSettings settings;
    settings.factor = reader.PositiveNumber("factor", settings.factor);
    settings.window = reader.Duration("window", settings.window, true);
    settings.ceiling = reader.Duration("ceiling", settings.ceiling, true);
    settings.floor = std::min(period + period / 10, settings.ceiling);
    settings.floor = reader.Duration("floor", settings.floor, true);
    if (!memory.silences)
    {
        memory.silences = std::make_shared<SilenceRecord>(settings.window);
    }
    return std::make_unique<LongestSilenceDetector>(settings, memory.silences);
}

std::unique_ptr<FailureDetector>
MakeRecentDelay(DetectorParameterReader& reader, Nanos /* period */, ObserverMemory& /* memory */)
{
    RecentDelaySettings settings;
    settings.timeout = reader.Duration("timeout", settings.timeout, true);
    settings.window = reader.Duration("window", settings.window, true);
    return std::make_unique<RecentDelayDetector>(settings);
}

using Registry = codec::NameRegistry<FailureDetectorFactory>;

Registry&
AllDetectors()
{
    static Registry known = [] {
        Registry own("detector");
        own.Add("fixed-timeout", &MakeFixedTimeout);
        own.Add("chen-nfd-s", &MakeChenNfdS);
        own.Add("chen-nfd-e", &MakeChenNfdE);
        own.Add("bertier", &MakeBertier);
        own.Add("phi-gaussian", &MakePhiGaussian);
        own.Add("phi-logistic", &MakePhiLogistic);
        own.Add("cassandra", &MakeCassandra);
        own.Add("two-window", &MakeTwoWindow);
        own.Add("dynatune", &MakeDynatune);
        own.Add("adr", &MakeAdr);
        own.Add("longest-silence", &MakeLongestSilence);
        own.Add("recent-delay", &MakeRecentDelay);
        return own;
    }();
    return known;
}

/**
 * Two keys of the neural detectors, with the names that they have in files. Both names are
 * accepted. python/neural_consensus/compare/settings.py has the same pairs.
 */
constexpr std::pair<const char*, const char*> STORED_KEYS[] = {{"false-positives", "mistakes"},
                                                               {"wrong-reports", "false-alarms"}};

/** @return the manual's name of a key */
std::string
KeyOf(const std::string& detector, const std::string& given)
{
    for (const auto& [key, stored] : STORED_KEYS)
    {
        if (given == stored && StoredKey(detector, key) == stored)
        {
            return key;
        }
    }
    return given;
}

} // namespace

std::unique_ptr<FailureDetector>
MakeFailureDetector(const std::string& name,
                    const DetectorParameters& parameters,
                    Nanos period,
                    ObserverMemory* memory)
{
    const FailureDetectorFactory& make = AllDetectors().Find(name);
    ObserverMemory alone;
    DetectorParameterReader reader(name, parameters);
    ReadQuorum(reader);
    auto detector = make(reader, period, memory ? *memory : alone);
    reader.Finish();
    return detector;
}

void
AddOwnDetector(const std::string& name, FailureDetectorFactory make)
{
    AllDetectors().Add(name, std::move(make));
}

void
RegisterFailureDetector(const std::string& name, FailureDetectorFactory make)
{
    // What options call those that are no FailureDetector.
    for (const char* other : {"swim", "neural", "none", "oracle"})
    {
        if (name == other)
        {
            throw std::invalid_argument("detector \"" + name +
                                        "\": expected a name that is not taken");
        }
    }
    AllDetectors().Add(name, std::move(make));
}

std::vector<std::string>
FailureDetectorKeys(const std::string& name)
{
    const FailureDetectorFactory& make = AllDetectors().Find(name);
    ObserverMemory memory;
    const DetectorParameters none;
    DetectorParameterReader reader(name, none);
    make(reader, DEFAULT_HEARTBEAT_PERIOD, memory);
    return {reader.AskedKeys().begin(), reader.AskedKeys().end()};
}

uint32_t
GossipQuorum(const DetectorSpec& spec)
{
    DetectorParameterReader reader(spec.name, spec.parameters);
    return ReadQuorum(reader);
}

const std::vector<std::string>&
FailureDetectorNames()
{
    return AllDetectors().Names();
}

std::string
StoredKey(const std::string& detector, const std::string& key)
{
    for (const auto& [inManual, stored] : STORED_KEYS)
    {
        if (key == inManual && (detector == "neural" || detector == "lstm"))
        {
            return stored;
        }
    }
    return key;
}

DetectorSpec
ParseDetectorSpec(const std::string& text)
{
    DetectorSpec spec;
    const std::size_t colon = text.find(':');
    spec.name = text.substr(0, colon);
    std::size_t begin = colon;
    while (begin != std::string::npos)
    {
        const std::size_t end = text.find(',', begin + 1);
        const std::string part = text.substr(begin + 1, end - begin - 1);
        const std::size_t equals = part.find('=');
        if (equals == std::string::npos || equals == 0)
        {
            throw std::invalid_argument("detector " + spec.name + ": \"" + part +
                                        "\", expected key=value");
        }
        const std::string key = KeyOf(spec.name, part.substr(0, equals));
        if (!spec.parameters.emplace(key, part.substr(equals + 1)).second)
        {
            throw std::invalid_argument("detector " + spec.name + ": parameter \"" +
                                        part.substr(0, equals) + "\" is given twice");
        }
        begin = end;
    }
    return spec;
}

} // namespace ns3::detection
