// SPDX-License-Identifier: MIT
#ifndef INCIDENT_H
#define INCIDENT_H

#include "ns3/neural-types.h"

#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3::neural
{

/** The time from `start` up to `end`, which is not part of it. */
struct TimeSpan
{
    std::chrono::nanoseconds start{};
    std::chrono::nanoseconds end{};

    std::chrono::nanoseconds Length() const
    {
        return end - start;
    }

    bool Overlaps(TimeSpan other) const
    {
        return start < other.end && other.start < end;
    }

    bool Covers(TimeSpan other) const
    {
        return start <= other.start && other.end <= end;
    }

    TimeSpan Widened(std::chrono::nanoseconds margin) const
    {
        return {start - margin, end + margin};
    }
};

/** One direction between two servers. */
struct Path
{
    uint32_t from{0};
    uint32_t to{0};

    Path Reversed() const
    {
        return {to, from};
    }

    bool operator==(const Path&) const = default;

    bool operator<(Path other) const
    {
        return std::pair(from, to) < std::pair(other.from, other.to);
    }
};

/** Two servers, the lower id first. */
using Link = std::pair<uint32_t, uint32_t>;

/** A measurement that has driven an incident. A figure that it does not have is NaN. */
struct Explanation
{
    static constexpr double NONE = std::numeric_limits<double>::quiet_NaN();

    std::string measurement;        //!< such as "write time"
    std::string unit{};             //!< of the next four figures
    double value{NONE};             //!< the highest one of the last second
    double usual{NONE};             //!< the median of calm times
    double usualLow{NONE};          //!< a tenth of the calm times is below
    double usualHigh{NONE};         //!< a tenth of them is above
    double share{NONE};             //!< of the effect that all measurements have on the score
    uint32_t server{0};             //!< that it is about; 0 for the incident's links
    std::set<uint32_t> observers{}; //!< that have seen it
};

/** A span in which one fact holds about a cluster. */
struct Incident
{
    /** What is known beyond the class. */
    enum class Detail : uint8_t
    {
        NONE,
        RESTARTED,     //!< crashed, and soon ran again
        ALL_DOWN,      //!< crashed, of every server
        PAUSED,        //!< slow: it stood still, and went on without a restart
        PROVEN,        //!< byzantine, with the first proof against this server
        WAS_DOWN,      //!< crashed for longer than a restart takes, but told only once it ran again
        VOTES_MISSING, //!< slow: a validator runs, but others do not get its votes
        ACCUSED        //!< byzantine, by the word of the protocol on other servers
    };

    /** What the model makes of the last second, from 0 to 1. */
    struct Scores
    {
        double actual{0};
        double without{0};       //!< with the explanations' measurements at their usual values
        double withoutOthers{0}; //!< with three other measurements there, drawn at random
    };

    TimeSpan span; //!< from the first report, up to the last sign of the fact so far
    FailureClass failureClass{FailureClass::HEALTHY};
    uint32_t server{0};     //!< 0 if it concerns paths, or all servers
    std::set<Path> paths{}; //!< that are cut; of a slow link, both directions
    FailureCause cause{FailureCause::NONE};
    Detail detail{Detail::NONE};
    uint32_t times{1}; //!< that a crash, pause or cut has come in a row

    uint32_t number{0};                   //!< from 1, among the incidents of one detector
    std::chrono::nanoseconds known{};     //!< when it got its words, apart from the count
    std::chrono::nanoseconds lastStart{}; //!< of a fact that came back; otherwise the span's start
    //! Until the resource of the cause is used up, if its trend goes on as a straight line
    std::optional<std::chrono::nanoseconds> timeLeft{};
    std::set<uint32_t> accusers{}; //!< the servers whose word it is, with Detail::ACCUSED

    // These are from the moment at which it was opened, or got new words.
    std::vector<Explanation> explanations{}; //!< up to three, the strongest first
    std::optional<Scores> scores{};          //!< if the explanations come from a model
    uint32_t overlaps{0}; //!< other incidents about its servers, open in the last 15 s
    double confidence{0}; //!< the chance that it is right

    /** Copies these last four members. */
    void TakeExplanationsOf(const Incident& other);
};

/** What can happen to an incident. */
enum class IncidentChange : uint8_t
{
    OPENED,  //!< for the first time, or again under its number
    CHANGED, //!< to other words, or to a time left that differs much
    CLOSED
};

/** @return "opened", "changed" or "closed" */
const char* IncidentChangeName(IncidentChange change);

/** @return the links that the paths run on */
std::set<Link> LinksOf(const std::set<Path>& paths);

/** @return whether both say the same, apart from how many times it has happened */
bool HaveSameWords(const Incident& a, const Incident& b);

/** @return such as "1, 2 cut off from 3, 4, 5" or "1 about to crash: memory" */
std::string Describe(const Incident& incident);

/** @return such as "write time 140 ms, usually 2 ms, seen by 1, 3" */
std::string Describe(const Explanation& explanation);

/** @return whether a model's score has opened it, and no silence, proof or other rule */
bool IsScored(const Incident& incident);

/** @return whether the receiver of the path observes the incident's server, or one of its paths */
bool Shows(Path path, const Incident& incident);

/** @return such as "memory, empty in 40 s at this rate"; nothing without a time left */
std::string DescribeTimeLeft(const Incident& incident);

} // namespace ns3::neural

#endif /* INCIDENT_H */
