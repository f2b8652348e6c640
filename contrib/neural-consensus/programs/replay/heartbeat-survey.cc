#include "heartbeat-survey.h"

#include "model/codec/format.h"
#include "model/codec/table-cells.h"
#include "model/codec/text-values.h"
#include "programs/files/row-writer.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <iostream>
#include <limits>
#include <stdexcept>

namespace ns3
{

using codec::Recording;

namespace
{

/** Gives the hosts of a recording the numbers of servers. */
class ServerNumbers
{
  public:
    explicit ServerNumbers(const Recording& recording)
        : m_recording(recording),
          m_numbers(recording.Hosts().size())
    {
        for (const Recording::Pair& pair : recording.Pairs())
        {
            Number("observer", pair.observer);
            Number("target", pair.target);
        }
        // Where only one of the two columns is there, the other one stands for a further server.
        const uint32_t highest = m_numbers.empty() ? 0 : *std::ranges::max_element(m_numbers);
        std::ranges::replace(m_numbers, 0U, highest > 0 ? highest + 1 : 0U);
    }

    uint32_t Of(std::size_t host) const
    {
        return m_numbers[host];
    }

    /** @return "1 is NAME" for each server that has a name */
    const std::vector<std::string>& Names() const
    {
        return m_names;
    }

  private:
    void Number(const std::string& role, std::size_t index)
    {
        const Recording::Host& host = m_recording.Hosts()[index];
        if (!host.name || m_numbers[index] != 0)
        {
            return;
        }
        const std::string& cell = *host.name;
        if (!cell.empty() && !codec::ParseAs<double>(cell) && !m_hasNumbers)
        {
            m_numbers[index] = static_cast<uint32_t>(m_names.size() + 1);
            m_names.push_back(Format("{} is {}", m_numbers[index], cell));
            return;
        }
        uint64_t server = 0;
        if (!m_names.empty() || !codec::ParseWholeCell(cell, server) || server == 0 ||
            server > std::numeric_limits<uint32_t>::max())
        {
            throw std::runtime_error(m_recording.Name() + ":" + std::to_string(host.line) + ": " +
                                     role + " is " + codec::QuotedCell(cell) + ": expected " +
                                     (m_names.empty() ? "the number of a server, from 1 up"
                                                      : "a name, as other servers have"));
        }
        m_hasNumbers = true;
        m_numbers[index] = static_cast<uint32_t>(server);
    }

    const Recording& m_recording;
    std::vector<uint32_t> m_numbers; //!< by host
    std::vector<std::string> m_names;
    bool m_hasNumbers{false}; //!< whether the file gives a server a number
};

/**
 * All pairs of a replay share one time axis, so the time in which only some of them have no rows
 * is a silence. That holds for a sender of heartbeats, but not for a host that was not pinged.
 */
void
CountHeartbeats(HeartbeatSurvey& survey, const ReadingProgress& progress)
{
    const Recording& recording = *survey.recording;
    std::vector<std::optional<Nanos>> done(survey.pairs.size()); // when nothing was under way
    Nanos latest = Nanos::min();
    const auto count = [&](const Recording::Heartbeat& heartbeat) {
        ++survey.heartbeats;
        latest = std::max(latest, heartbeat.sent);
        survey.disorder = std::max(survey.disorder, latest - heartbeat.sent);
        const Recording::Pair& pair = recording.Pairs()[heartbeat.pair];
        const Nanos idleSince = done[heartbeat.pair].value_or(heartbeat.sent);
        if (pair.kind == Recording::Kind::ROUND_TRIP &&
            heartbeat.sent - idleSince > pair.LongestStep())
        {
            throw std::runtime_error(recording.Name() + ":" + std::to_string(heartbeat.line) +
                                     ": this pair's pings resume after a gap in which others went "
                                     "on: expected a file of its own for this pair");
        }
        done[heartbeat.pair] = std::max(idleSince, heartbeat.arrived.value_or(heartbeat.sent));
    };
    recording.ForEach(count, progress);
}

std::string
TimeCell(Nanos time)
{
    return FormatFileTime(NanoSeconds(time.count()));
}

} // namespace

HeartbeatSurvey
SurveyHeartbeats(const std::string& path, const ReadingProgress& progress)
{
    HeartbeatSurvey survey;
    survey.recording = std::make_shared<const Recording>(path, progress);
    const ServerNumbers numbers(*survey.recording);
    for (const Recording::Pair& pair : survey.recording->Pairs())
    {
        survey.pairs.push_back(
            {numbers.Of(pair.observer),
             numbers.Of(pair.target),
             pair.period > Nanos(0) ? pair.period : detection::DEFAULT_HEARTBEAT_PERIOD});
    }
    survey.hasPairs = survey.pairs.empty() || survey.pairs[0].observer + survey.pairs[0].target > 0;
    CountHeartbeats(survey, progress);
    for (const std::string& note : survey.recording->Notes())
    {
        std::cerr << path << ": " << note << std::endl;
    }
    if (!numbers.Names().empty())
    {
        std::cerr << path << ": servers have numbers: " << codec::Join(numbers.Names(), ", ")
                  << std::endl;
    }
    return survey;
}

void
WriteHeartbeats(const HeartbeatSurvey& survey, const std::string& path)
{
    AtomicFile file(path);
    std::ostream& out = file.Stream();
    out << (survey.hasPairs ? "observer,target," : "") << "seq,sent_s,arrived_s,kind\n";
    survey.recording->ForEach([&](const Recording::Heartbeat& heartbeat) {
        if (const HeartbeatSurvey::Pair& pair = survey.pairs[heartbeat.pair]; survey.hasPairs)
        {
            out << pair.observer << ',' << pair.target << ',';
        }
        const Recording::Kind kind = survey.recording->Pairs()[heartbeat.pair].kind;
        out << heartbeat.sequence << ',' << TimeCell(heartbeat.sent) << ','
            << (heartbeat.arrived ? TimeCell(*heartbeat.arrived) : "")
            << (kind == Recording::Kind::ROUND_TRIP ? ",rtt\n" : ",one-way\n");
    });
    file.Commit();
}

std::optional<detection::HeapReading>
HeapOf(const Recording::Heartbeat& heartbeat)
{
    if (!heartbeat.heap)
    {
        return std::nullopt;
    }
    return detection::HeapReading{(*heartbeat.heap)[0], (*heartbeat.heap)[1]};
}

} // namespace ns3
