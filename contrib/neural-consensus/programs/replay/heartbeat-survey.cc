#include "heartbeat-survey.h"

#include "pass-median.h"
#include "programs/files/row-writer.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <iostream>

namespace ns3
{

using detection::Nanos;

namespace
{

/** 63 years: as far as two clocks may be apart. */
constexpr Nanos LONGEST_DELAY = std::chrono::seconds(2000000000);

/** A year: the longest that a detector takes. */
constexpr Nanos LONGEST_PERIOD = std::chrono::hours(24 * 365);

/** Rows between two reports of progress. */
constexpr uint64_t REPORT_ROWS = 1U << 14;

std::string
TimeInWords(Nanos time)
{
    return FormatFileTime(NanoSeconds(time.count()));
}

/** What the rows of one pair have told so far. */
struct PairState
{
    bool any{false};              //!< whether there was a row
    uint64_t sequence{0};         //!< of the last row
    Nanos sent{};                 //!< of the last row
    detection::PassMedian median; //!< of the times between
    uint64_t arrivals{0};
    Nanos firstSent{}; //!< of those that arrived
    Nanos span{};      //!< of their sendings
    Nanos greatest{};  //!< of their delays
};

class Surveyor
{
  public:
    Surveyor(const std::string& path, const ReadingProgress& progress)
        : m_path(path),
          m_progress(progress)
    {
    }

    HeartbeatSurvey Survey()
    {
        if (!ReadOnce(true))
        {
            m_states.clear();
            m_arrivedAny = false;
            m_survey = {};
            m_survey.needsSorting = true;
            ReadOnce(true);
        }
        CheckDrift();
        while (EndPass())
        {
            ReadOnce(false);
        }
        for (std::size_t i = 0; i < m_states.size(); ++i)
        {
            const Nanos median = m_states[i].median.Median();
            m_survey.pairs[i].period = median > Nanos(0) ? std::min(median, LONGEST_PERIOD)
                                                         : detection::DEFAULT_HEARTBEAT_PERIOD;
        }
        return m_survey;
    }

  private:
    /** @return false at a row that is out of order */
    bool ReadOnce(bool first)
    {
        HeartbeatReader reader(m_path);
        if (m_survey.needsSorting)
        {
            reader.Sort();
        }
        HeartbeatPairs indices;
        RecordedHeartbeat beat;
        // What is appended after the first pass is left out.
        for (uint64_t row = 0; (first || row < m_survey.heartbeats) && reader.Next(beat); ++row)
        {
            if (!reader.IsInOrder())
            {
                return false;
            }
            const std::size_t index = indices.IndexOf(beat);
            if (index == m_states.size())
            {
                m_states.emplace_back();
                m_survey.pairs.push_back({beat.observer, beat.target, {}, {}});
            }
            PairState& state = m_states[index];
            if (first)
            {
                Check(beat, state, reader.Lines());
                Learn(beat, state, m_survey.pairs[index]);
            }
            if (state.any && beat.sequence > state.sequence)
            {
                state.median.Add(beat.sent - state.sent);
            }
            state.any = true;
            state.sequence = beat.sequence;
            state.sent = beat.sent;
            if (m_progress && row % REPORT_ROWS == 0)
            {
                m_progress(reader.Lines().Position(), reader.Lines().Size());
            }
        }
        m_survey.hasPairs = reader.HasPairs();
        for (const std::string& note : first ? reader.Notes() : std::vector<std::string>())
        {
            std::cerr << m_path << ": " << note << std::endl;
        }
        return true;
    }

    /**
     * Clocks may differ, so an arrival may seem to precede its sending, but not by more and more.
     * That happens on all pairs where a file has round trips in place of arrivals.
     */
    void CheckDrift() const
    {
        bool anyDrifts = false;
        for (std::size_t i = 0; i < m_states.size(); ++i)
        {
            const PairState& state = m_states[i];
            const Nanos least = m_survey.pairs[i].least;
            if (state.arrivals > 2 && state.span > Nanos(0))
            {
                if (least >= Nanos(0) || state.greatest - least <= state.span / 2)
                {
                    return;
                }
                anyDrifts = true;
            }
        }
        if (anyDrifts)
        {
            throw std::runtime_error(
                m_path + ": arrived_s does not follow sent_s: expected times of "
                         "arrival; neural-consensus import-recording reads round trips");
        }
    }

    /** @return whether some median needs another pass */
    bool EndPass()
    {
        bool again = false;
        for (PairState& state : m_states)
        {
            state.any = false;
            again = state.median.EndPass() || again;
        }
        return again;
    }

    static void Check(const RecordedHeartbeat& beat,
                      const PairState& state,
                      const LineReader& lines)
    {
        if (beat.arrived && std::chrono::abs(*beat.arrived - beat.sent) > LONGEST_DELAY)
        {
            lines.Refuse("arrived_s is " + TimeInWords(*beat.arrived) + " and sent_s " +
                             TimeInWords(beat.sent),
                         "clocks that are at most 2000000000 s apart");
        }
        if (!state.any)
        {
            return;
        }
        // A lower number that is sent later is a restart's, which may have withheld its first ones.
        if (beat.sequence <= state.sequence && beat.sent == state.sent)
        {
            lines.Refuse("seq is " + std::to_string(beat.sequence) + " after " +
                             std::to_string(state.sequence) + " of the same pair",
                         "a higher number, or a later sent_s where the sender restarted");
        }
    }

    void Learn(const RecordedHeartbeat& beat, PairState& state, HeartbeatSurvey::Pair& pair)
    {
        m_latest = m_survey.heartbeats > 0 ? std::max(m_latest, beat.sent) : beat.sent;
        m_survey.disorder = std::max(m_survey.disorder, m_latest - beat.sent);
        ++m_survey.heartbeats;
        if (beat.arrived)
        {
            const Nanos delay = *beat.arrived - beat.sent;
            const bool isFirst = state.arrivals++ == 0;
            pair.least = isFirst ? delay : std::min(pair.least, delay);
            state.greatest = isFirst ? delay : std::max(state.greatest, delay);
            state.firstSent = isFirst ? beat.sent : state.firstSent;
            state.span = beat.sent - state.firstSent;
            m_survey.least = m_arrivedAny ? std::min(m_survey.least, delay) : delay;
            m_arrivedAny = true;
        }
    }

    const std::string& m_path;
    const ReadingProgress& m_progress;
    HeartbeatSurvey m_survey;
    std::vector<PairState> m_states; //!< by pair
    bool m_arrivedAny{false};        //!< whether any heartbeat arrived
    Nanos m_latest{};                //!< latest sending so far
};

} // namespace

std::size_t
HeartbeatPairs::IndexOf(const RecordedHeartbeat& heartbeat)
{
    const uint64_t key = uint64_t{heartbeat.observer} << 32 | heartbeat.target;
    if (m_indices.empty() || key != m_lastKey)
    {
        m_lastIndex = m_indices.try_emplace(key, m_indices.size()).first->second;
        m_lastKey = key;
    }
    return m_lastIndex;
}

std::size_t
HeartbeatPairs::Size() const
{
    return m_indices.size();
}

HeartbeatSurvey
SurveyHeartbeats(const std::string& path, const ReadingProgress& progress)
{
    return Surveyor(path, progress).Survey();
}

} // namespace ns3
