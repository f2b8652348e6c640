// SPDX-License-Identifier: MIT
#include "recording.h"

#include "clock-offsets.h"
#include "format.h"
#include "nanoseconds.h"
#include "pass-median.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <stdexcept>
#include <tuple>

namespace ns3::codec
{

namespace
{

/// The longest period that a detector takes.
constexpr Nanos LONGEST_PERIOD = std::chrono::hours(24 * 365);

/// Numbers without rows for a longer time are no outage: the recording was interrupted.
constexpr Nanos LONGEST_OUTAGE = std::chrono::hours(1);

/// The limit of ParseFileTime().
constexpr Nanos LATEST_TIME = std::chrono::seconds(3000000000);

/** @return whether watch-hosts wrote this gzip comment */
bool
IsOfWatchHosts(const std::string& comment)
{
    return comment.starts_with("hosts ");
}

double
PeriodsIn(Nanos time, Nanos period)
{
    return static_cast<double>(time.count()) / static_cast<double>(period.count());
}

} // namespace

/** What the rows of one pair tell, by the clocks of the file. */
struct Recording::Tally
{
    /** Takes the time since the row before. Every pass does so, until the medians are known. */
    void AddInterval(const Heartbeat& heartbeat)
    {
        if (last && heartbeat.sequence > last->sequence)
        {
            const bool skips = heartbeat.sequence - last->sequence > 1;
            (skips ? skipping : consecutive).Add(heartbeat.sent - last->sent);
            hasSkips = hasSkips || skips;
        }
        longest = std::max(longest, last ? heartbeat.sent - last->sent : Nanos(0));
        last = heartbeat;
    }

    /** Clocks may differ, but they run at about the same speed. */
    bool AreImpossible(Kind kind) const
    {
        constexpr uint64_t ENOUGH = 10; // arrivals, for their span to tell something
        const Nanos arrivedSpan = latest - earliest;
        const bool fallsBehind = least < Nanos(0) && greatest - least > span / 2;
        const bool hasOtherSpeed = arrivedSpan < span / 10 || arrivedSpan / 100 > span;
        return fallsBehind || (hasOtherSpeed && arrivals >= ENOUGH && kind == Kind::UNSTATED);
    }

    std::optional<Heartbeat> last;
    PassMedian consecutive; //!< of the times between consecutive numbers
    PassMedian skipping;    //!< of the times between other rising numbers
    bool hasSkips{false};
    Nanos longest{}; //!< time between two rows
    uint64_t arrivals{0};
    Nanos firstSent{};            //!< of the heartbeats that arrived
    Nanos span{};                 //!< of their sendings
    Nanos earliest{Nanos::max()}; //!< of their arrivals
    Nanos latest{Nanos::min()};   //!< of their arrivals
    Nanos least{Nanos::max()};    //!< of their delays
    Nanos greatest{Nanos::min()}; //!< of their delays
    DelayFloor floor;
};

/** Tells what lies between each row of a pair and the row before. Times are on one clock. */
class Recording::Stepper
{
  public:
    struct Step
    {
        Nanos from{};        //!< sending of the row before
        uint64_t numbers{0}; //!< by which the number has risen; 0 at first, and after a restart
        uint64_t lost{0};    //!< heartbeats in between
        bool isBreak{false}; //!< whether the row begins a further session
    };

    explicit Stepper(const Recording& recording)
        : m_recording(recording),
          m_pasts(recording.m_pairs.size())
    {
    }

    Step Take(const Heartbeat& heartbeat)
    {
        std::optional<Past>& past = m_pasts[heartbeat.pair];
        const Step step = past ? Between(*past, heartbeat) : Step{};
        const Nanos done = heartbeat.arrived.value_or(heartbeat.sent);
        past = Past{heartbeat.sequence, heartbeat.sent, past ? std::max(past->done, done) : done};
        return step;
    }

  private:
    struct Past
    {
        uint64_t sequence; //!< of the last row
        Nanos sent;        //!< of the last row
        Nanos done;        //!< until when a heartbeat was under way, for which a sender may wait
    };

    Step Between(const Past& past, const Heartbeat& heartbeat) const
    {
        const Pair& pair = m_recording.m_pairs[heartbeat.pair];
        Step step{past.sent, heartbeat.sequence - std::min(heartbeat.sequence, past.sequence)};
        step.isBreak = heartbeat.sent - past.done > pair.LongestStep();
        if (step.numbers > 1 && pair.period > Nanos(0) && !m_recording.m_listsAllLosses)
        {
            // A counter that several pairs share rises faster than the time allows.
            const Nanos elapsed = heartbeat.sent - past.sent;
            const double pace = PeriodsIn(elapsed, pair.period) / static_cast<double>(step.numbers);
            if (pace >= 0.75 && (!step.isBreak || (pace <= 2 && elapsed <= LONGEST_OUTAGE)))
            {
                step.lost = step.numbers - 1;
                step.isBreak = false;
            }
        }
        return step;
    }

    const Recording& m_recording;
    std::vector<std::optional<Past>> m_pasts; //!< by pair
};

Nanos
Recording::Pair::LongestStep() const
{
    return std::chrono::minutes(1) + 10 * period;
}

Recording::Recording(const std::string& path, const ReadingProgress& progress)
    : m_name(path)
{
    std::optional<RecordingFile> open(std::in_place, path);
    m_listsAllLosses = IsOfWatchHosts(open->File().Comment());
    std::vector<Tally> tallies;
    for (Heartbeat row; open->Table().Next(row) && open->Table().IsInOrder();)
    {
        open->Report(m_rows, progress);
        Count(row, tallies);
    }
    if (!open->Table().IsInOrder())
    {
        tallies.clear();
        m_rows = 0;
        Hold(open.emplace(path).Table(), [&] { open->Report(m_held->size(), progress); });
    }
    Adopt(open->Table());
    if (!open->File().Gaps().empty())
    {
        m_notes.push_back(open->File().Gaps());
    }
    Interpret(tallies, progress);
}

Recording::Recording(const std::string& name,
                     RecordingTable& table,
                     const std::string& comment,
                     const std::function<void()>& afterRow)
    : m_name(name),
      m_listsAllLosses(IsOfWatchHosts(comment))
{
    Hold(table, afterRow);
    Adopt(table);
    std::vector<Tally> tallies;
    Interpret(tallies, nullptr);
}

void
Recording::Hold(RecordingTable& table, const std::function<void()>& afterRow)
{
    std::vector<Heartbeat>& rows = m_held.emplace();
    for (Heartbeat row; table.Next(row);)
    {
        rows.push_back(row);
        afterRow();
    }
    if (!table.IsInOrder())
    {
        std::ranges::stable_sort(rows, [](const Heartbeat& a, const Heartbeat& b) {
            return a.sent < b.sent;
        });
    }
}

/** Takes the hosts and pairs of a table that was read to its end. */
void
Recording::Adopt(const RecordingTable& table)
{
    m_hosts = table.Hosts();
    for (const RecordingTable::Pair& pair : table.Pairs())
    {
        m_pairs.push_back({pair, Nanos(0)});
    }
    if (table.IsCutOff())
    {
        m_notes.emplace_back("the last row is cut off, and left out");
    }
}

/** Takes a row of the first pass. */
void
Recording::Count(const Heartbeat& heartbeat, std::vector<Tally>& tallies)
{
    ++m_rows;
    tallies.resize(std::max(tallies.size(), heartbeat.pair + 1));
    Tally& tally = tallies[heartbeat.pair];
    // A lower number that is sent later is a restart's, which may have withheld its first ones.
    if (tally.last && heartbeat.sequence <= tally.last->sequence &&
        heartbeat.sent == tally.last->sent)
    {
        throw std::runtime_error(m_name + ":" + std::to_string(heartbeat.line) + ": seq is " +
                                 std::to_string(heartbeat.sequence) + " after " +
                                 std::to_string(tally.last->sequence) +
                                 " of the same pair: expected a higher number, or a later sent_s "
                                 "where the sender restarted");
    }
    tally.AddInterval(heartbeat);
    if (heartbeat.arrived)
    {
        tally.firstSent = tally.arrivals++ == 0 ? heartbeat.sent : tally.firstSent;
        tally.span = heartbeat.sent - tally.firstSent;
        tally.earliest = std::min(tally.earliest, *heartbeat.arrived);
        tally.latest = std::max(tally.latest, *heartbeat.arrived);
        tally.least = std::min(tally.least, *heartbeat.arrived - heartbeat.sent);
        tally.floor.Add(heartbeat.sent, *heartbeat.arrived - heartbeat.sent);
        tally.greatest = std::max(tally.greatest, *heartbeat.arrived - heartbeat.sent);
    }
}

/** @param tallies of the first pass; empty if the rows are held instead */
void
Recording::Interpret(std::vector<Tally>& tallies, const ReadingProgress& progress)
{
    if (m_held)
    {
        ForEachRow([&](const Heartbeat& row) { Count(row, tallies); }, nullptr);
    }
    CheckArrivals(tallies);
    FindPeriods(tallies, progress);
    FindDrifts(tallies);
    AlignClocks(tallies);
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        if (tallies[i].hasSkips || tallies[i].longest > m_pairs[i].LongestStep())
        {
            FindGaps(progress);
            return;
        }
    }
}

/** A single pair may have stalled, so it takes all of them to refuse a file. */
void
Recording::CheckArrivals(const std::vector<Tally>& tallies) const
{
    bool isAnyJudged = false;
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        if (tallies[i].arrivals > 2 && tallies[i].span > Nanos(0))
        {
            if (!tallies[i].AreImpossible(m_pairs[i].kind))
            {
                return;
            }
            isAnyJudged = true;
        }
    }
    if (isAnyJudged)
    {
        Refuse("arrived_s does not follow sent_s: expected times of arrival; neural-consensus "
               "import-recording reads round trips");
    }
}

void
Recording::FindPeriods(std::vector<Tally>& tallies, const ReadingProgress& progress)
{
    const auto endPass = [&tallies] {
        bool needsAnother = false;
        for (Tally& tally : tallies)
        {
            tally.last.reset();
            needsAnother = tally.consecutive.EndPass() || needsAnother;
            needsAnother = tally.skipping.EndPass() || needsAnother;
        }
        return needsAnother;
    };
    while (endPass())
    {
        ForEachRow([&](const Heartbeat& row) { tallies[row.pair].AddInterval(row); }, progress);
    }
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        // Numbers that never rise by 1 count something else than this pair's heartbeats.
        const Nanos median = tallies[i].consecutive.Median();
        m_pairs[i].period =
            std::min(median > Nanos(0) ? median : tallies[i].skipping.Median(), LONGEST_PERIOD);
    }
}

void
Recording::FindDrifts(std::vector<Tally>& tallies)
{
    m_corrections.resize(m_pairs.size());
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> earlier; // by observer and target
    double fastest = 0;
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        const Pair& pair = m_pairs[i];
        if (pair.kind == Kind::ROUND_TRIP) // one clock has taken both times
        {
            continue;
        }
        earlier[{pair.observer, pair.target}] = i;
        if (const auto back = earlier.find({pair.target, pair.observer}); back != earlier.end())
        {
            std::tie(m_corrections[i].drift, m_corrections[back->second].drift) =
                tallies[i].floor.DriftsWith(tallies[back->second].floor);
        }
    }
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        if (const ClockDrift& drift = m_corrections[i].drift; drift.rate != 0)
        {
            tallies[i].least = tallies[i].floor.Least(drift);
            fastest = std::max(fastest, drift.rate);
        }
    }
    if (fastest > 0)
    {
        m_notes.push_back(
            Format("clocks drift apart by up to {:.3g} ppm, which is taken out", 1e6 * fastest));
    }
}

void
Recording::AlignClocks(const std::vector<Tally>& tallies)
{
    std::vector<LeastDelay> delays;
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        const Pair& pair = m_pairs[i];
        if (tallies[i].arrivals > 0)
        {
            delays.push_back(
                {pair.observer, pair.target, tallies[i].least, pair.kind != Kind::UNSTATED});
        }
    }
    const auto offsets = ClockOffsets(m_hosts.size(), delays);
    if (!offsets)
    {
        Refuse("the clocks differ too much: expected clocks that are at most 2000000000 s apart");
    }
    for (std::size_t i = 0; i < m_pairs.size(); ++i)
    {
        Correction& correction = m_corrections[i];
        correction.sent = -(*offsets)[m_pairs[i].target];
        correction.arrived = -(*offsets)[m_pairs[i].observer];
        if (tallies[i].arrivals > 0)
        {
            // Offsets that other paths gave, or clocks that drift, may leave a delay negative.
            correction.sent = std::min(correction.sent, tallies[i].least + correction.arrived);
        }
    }
}

void
Recording::FindGaps(const ReadingProgress& progress)
{
    // Lost heartbeats get rows, which a small file must not demand without end.
    const uint64_t mostLost = 100 * m_rows + 100000;
    uint64_t lost = 0;
    std::vector<SessionGaps::Session> sessions;
    std::vector<std::optional<std::size_t>> current(m_pairs.size()); // indices of sessions
    Stepper stepper(*this);
    const auto take = [&](const Heartbeat& row) {
        const Heartbeat heartbeat = OnOneClock(row);
        const Stepper::Step step = stepper.Take(heartbeat);
        lost += step.lost;
        if (lost > mostLost)
        {
            Refuse("seq skips over 99 % of its numbers: expected a row for each lost heartbeat");
        }
        std::optional<std::size_t>& index = current[row.pair];
        if (step.isBreak)
        {
            sessions[*index].resumes = true;
            sessions[*index].next = heartbeat.sent;
        }
        if (step.isBreak || !index)
        {
            index = sessions.size();
            sessions.push_back({heartbeat.sent, heartbeat.sent, m_pairs[row.pair].period});
        }
        sessions[*index].last = heartbeat.sent;
    };
    ForEachRow(take, progress);
    m_gaps = SessionGaps(std::move(sessions));
    if (const auto total = std::chrono::round<std::chrono::seconds>(m_gaps.Total()).count())
    {
        m_notes.push_back(std::to_string(total) + " s between sessions are left out");
    }
}

void
Recording::ForEachRow(const Visitor& visit, const ReadingProgress& progress) const
{
    if (m_held)
    {
        std::ranges::for_each(*m_held, visit);
        return;
    }
    RecordingFile open(m_name);
    Heartbeat row;
    for (uint64_t number = 0; number < m_rows; ++number)
    {
        if (!open.Table().Next(row) || row.pair >= m_pairs.size() || !open.Table().IsInOrder())
        {
            throw std::runtime_error(m_name + " changed while it was read");
        }
        open.Report(number, progress);
        visit(row);
    }
}

Recording::Heartbeat
Recording::OnOneClock(Heartbeat heartbeat) const
{
    const Correction& correction = m_corrections[heartbeat.pair];
    if (heartbeat.arrived)
    {
        *heartbeat.arrived += correction.arrived - correction.drift.At(heartbeat.sent);
    }
    heartbeat.sent += correction.sent;
    if (heartbeat.arrived)
    {
        heartbeat.arrived = std::max(*heartbeat.arrived, heartbeat.sent); // against rounding
    }
    if (heartbeat.sent < -LATEST_TIME || heartbeat.arrived.value_or(heartbeat.sent) > LATEST_TIME)
    {
        Refuse("the clocks differ too much: expected times within 3000000000 s on one clock");
    }
    return heartbeat;
}

void
Recording::ForEach(const Visitor& visit, const ReadingProgress& progress) const
{
    Stepper stepper(*this);
    std::vector<uint64_t> dropped(m_pairs.size()); // numbers that are left out with gaps
    const auto take = [&](const Heartbeat& row) {
        Heartbeat heartbeat = OnOneClock(row);
        const Stepper::Step step = stepper.Take(heartbeat);
        const Nanos shift = heartbeat.sent - m_gaps.Joined(heartbeat.sent);
        heartbeat.sent -= shift;
        if (heartbeat.arrived)
        {
            *heartbeat.arrived -= shift;
        }
        const Nanos elapsed = heartbeat.sent - m_gaps.Joined(step.from);
        const Nanos period = m_pairs[row.pair].period;
        if (step.numbers == 0)
        {
            dropped[row.pair] = 0;
        }
        else if (step.isBreak && period > Nanos(0))
        {
            // Some detectors compute from its number when a heartbeat is due.
            const auto periods = static_cast<uint64_t>(std::llround(PeriodsIn(elapsed, period)));
            dropped[row.pair] += step.numbers - std::clamp<uint64_t>(periods, 1, step.numbers);
        }
        heartbeat.sequence -= dropped[row.pair];
        for (auto before = static_cast<int64_t>(step.lost); before > 0; --before)
        {
            const Nanos sent =
                heartbeat.sent - before * (elapsed / static_cast<int64_t>(step.numbers));
            visit({row.line, row.pair, heartbeat.sequence - before, sent, {}, {}});
        }
        visit(heartbeat);
    };
    ForEachRow(take, progress);
}

void
Recording::Refuse(const std::string& what) const
{
    throw std::runtime_error(m_name + ": " + what);
}

const std::string&
Recording::Name() const
{
    return m_name;
}

const std::vector<Recording::Host>&
Recording::Hosts() const
{
    return m_hosts;
}

const std::vector<Recording::Pair>&
Recording::Pairs() const
{
    return m_pairs;
}

const SessionGaps&
Recording::Gaps() const
{
    return m_gaps;
}

const std::vector<std::string>&
Recording::Notes() const
{
    return m_notes;
}

} // namespace ns3::codec
