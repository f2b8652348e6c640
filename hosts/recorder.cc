// SPDX-License-Identifier: MIT
#include "recorder.h"

#include "model/codec/format.h"

#include <algorithm>
#include <cctype>
#include <sstream>
#include <utility>

namespace hosts
{

namespace
{

constexpr auto PART = std::chrono::minutes(1); //!< of a recording
constexpr std::size_t MOST_BYTES = 4U << 20U;  //!< of rows that wait for a disk that hangs
constexpr uint64_t TWO_HOURS = 700000;         //!< bytes of one peer, at the default period
constexpr uint64_t LAST_PARTS = 1U << 20U;     //!< bytes
constexpr int64_t NANOS_PER_MICRO = 1000;
constexpr int64_t LONGEST_GAP = 60000000; //!< microseconds until a clock is where it was

/** @return the name as a comment has it */
std::string
Word(std::string name)
{
    const auto isBlank = [](unsigned char each) { return std::isspace(each) != 0; };
    std::ranges::replace_if(name, isBlank, '_');
    return name.empty() ? "_" : name;
}

std::map<std::string, uint32_t>
NumbersIn(const std::string& comment)
{
    std::map<std::string, uint32_t> numbers;
    std::istringstream words(comment);
    std::string name;
    words >> name;
    for (uint32_t number = 0; words >> number && words.get() == '=' && words >> name;)
    {
        numbers[name] = number;
    }
    return numbers;
}

/** Gives each name that has no number the next one, in alphabetical order. */
void
AddNames(std::map<std::string, uint32_t>& numbers, const std::vector<std::string>& names)
{
    for (const std::string& name : std::set<std::string>(names.begin(), names.end()))
    {
        numbers.try_emplace(Word(name), static_cast<uint32_t>(numbers.size() + 1));
    }
}

} // namespace

Recorder::Recorder(const RecordingSettings& settings,
                   const std::vector<std::string>& names,
                   const Outlet& warn,
                   Nanos now)
    : m_pulse(settings.WholePath().string() + ".disk", settings.ProbedFolder()),
      m_files(std::make_shared<RecordingFiles>(settings, warn)),
      m_warn(warn),
      m_now(now),
      m_written(now)
{
    Number(names);
    m_files->Write({}, m_comment, {}, now, false);
    m_pulse.Beat();
}

Recorder::~Recorder()
{
    if (!m_heartbeats.empty() || !m_seconds.empty() || m_files->Fails())
    {
        Post(false);
    }
}

/** A file whose numbers may mean other hosts is put aside. */
void
Recorder::Number(const std::vector<std::string>& names)
{
    uint32_t observer = 0;
    auto numbers = NumbersIn(m_files->Heartbeats().Replay(LAST_PARTS, [&](const std::string& text) {
        if (const auto row = HeartbeatRow::Read(text))
        {
            observer = row->observer;
            m_latest[row->target] = row->sent;
        }
    }));
    // Files of earlier versions have no names, so only their count shows another list of hosts.
    const bool hasOthers = numbers.empty() && observer > 0 &&
                           std::max(observer, m_latest.rbegin()->first) != names.size();
    if (numbers.empty() && observer > 0 && !hasOthers)
    {
        m_warn(
            "the recording has no names yet, and is taken to be of the hosts that are given now");
    }
    AddNames(numbers, names);
    if (hasOthers || (observer > 0 && observer != numbers[Word(names.front())]))
    {
        m_warn("the recording is of other hosts, so it is put aside and a new one begins");
        m_files->Write({}, {}, {}, m_now, true);
        m_latest.clear();
        numbers.clear();
        AddNames(numbers, names);
    }
    m_comment = "hosts";
    for (const auto& [name, number] : numbers)
    {
        m_comment += ns3::Format(" {}={}", number, name);
    }
    for (const std::string& name : names)
    {
        m_numbers.push_back(numbers[Word(name)]);
    }
}

const std::vector<uint32_t>&
Recorder::Numbers() const
{
    return m_numbers;
}

void
Recorder::Replay(const std::function<void(const HeartbeatRow&)>& listener) const
{
    m_files->Heartbeats().Replay(TWO_HOURS * (m_numbers.size() - 1), [&](const std::string& text) {
        if (const auto row = HeartbeatRow::Read(text))
        {
            listener(*row);
        }
    });
}

void
Recorder::Add(HeartbeatRow row)
{
    const int64_t shift = m_shift.count() / NANOS_PER_MICRO;
    row.sent += shift;
    row.arrived = row.arrived ? std::optional(*row.arrived + shift) : std::nullopt;
    if (Admit(row.target, row.sent))
    {
        m_heartbeats += row.Write() + '\n';
    }
}

void
Recorder::Tick(Nanos now, Nanos late)
{
    const auto seconds = [](Nanos span) {
        return HeartbeatRow::InSeconds(span.count() / NANOS_PER_MICRO);
    };
    m_now = now;
    if (Admit(0, (now + m_shift).count() / NANOS_PER_MICRO))
    {
        m_seconds +=
            seconds(now + m_shift) + ',' + seconds(late) + ',' + seconds(DiskWrite()) + '\n';
    }
    m_pulse.Beat();
    if (now - m_written >= PART)
    {
        if (m_worker.Backlog() > 0 && !std::exchange(m_hangs, true))
        {
            m_warn("cannot record, and goes on watching: the disk has hung for a minute");
        }
        Write();
    }
    else if (m_heartbeats.size() > MOST_BYTES / 8)
    {
        Write();
    }
}

/**
 * Begins a new file if the clock was set back by more than LONGEST_GAP. The times in that file then
 * overlap those of the one before.
 * @return whether a row of this time is recorded
 */
bool
Recorder::Admit(uint32_t target, int64_t time)
{
    if (m_latest[target] - time > LONGEST_GAP)
    {
        m_warn("the clock was set back, so the recording is put aside and a new one begins");
        Post(true);
        m_latest.clear();
    }
    if (m_skips.erase(target) > 0 || time <= m_latest[target] ||
        m_heartbeats.size() + m_seconds.size() > MOST_BYTES)
    {
        return false;
    }
    m_latest[target] = time;
    return true;
}

void
Recorder::Write()
{
    if (m_worker.Backlog() == 0)
    {
        m_hangs = false;
        Post(false);
    }
}

void
Recorder::Post(bool ends)
{
    m_written = m_now;
    m_worker.Post([files = m_files,
                   heartbeats = std::exchange(m_heartbeats, {}),
                   comment = m_comment,
                   seconds = std::exchange(m_seconds, {}),
                   now = m_now + m_shift,
                   ends] { files->Write(heartbeats, comment, seconds, now, ends); });
}

void
Recorder::FollowClock(Nanos shift)
{
    m_shift = shift;
    m_skips.insert(m_numbers.begin(), m_numbers.end());
}

Recorder::Nanos
Recorder::DiskWrite() const
{
    return m_pulse.Latest();
}

bool
Recorder::Fails() const
{
    return m_hangs || m_files->Fails();
}

} // namespace hosts
