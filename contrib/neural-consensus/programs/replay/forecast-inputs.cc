// SPDX-License-Identifier: MIT
#include "forecast-inputs.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "programs/files/row-writer.h"

#include "ns3/heartbeat-order.h"

#include <initializer_list>
#include <optional>

namespace ns3
{

namespace
{

using Names = std::initializer_list<const char*>;

std::vector<std::string>
ListInputs()
{
    std::vector<std::string> all;
    const auto add =
        [&all](const std::string& prefix, Names names, const std::string& suffix = "") {
            for (const char* name : names)
            {
                all.push_back(prefix + name + suffix);
            }
        };
    add("last_", {"delay", "lateness"});
    for (const char* span : {"_1s", "_5s", "_20s", "_60s", "_600s"})
    {
        add("", {"highest_delay", "highest_lateness", "losses"}, span);
    }
    add("lateness_rank_", {"1", "4", "16", "64"});
    add("common_rank_", {"1", "4", "16", "64"});
    add("common_", {"delay_1s", "lateness_1s", "delay_5s", "lateness_5s"});
    add("record_size", {"", "_again"});
    add("delay_", {"before_1", "before_2", "before_3", "lasting"});
    add("typical_delay_", {"1s", "10s", "120s"});
    add("delay_change_", {"2s", "60s"});
    add("missed_", {"3s", "30s", "300s"});
    add("rhythm_", {"best", "all", "peak", "share"});
    add("common_rank_", {"256", "1024"});
    add("common_step_", {"1_4", "4_16", "16_64"});
    add("unrest_", {"rank_4", "rank_64", "now"});
    add("", {"log_period"});
    for (const char* kind : {"stall_", "long_stall_"})
    {
        add(kind, {"count", "lateness", "last_lateness", "since", "phase", "variation"});
        add(kind, {"hazard_narrow", "hazard_middle", "hazard_wide"});
        add(kind, {"young_share", "old_share", "collections"});
    }
    add("heap_", {"known", "free", "until_full", "until_full_smoothed", "spreads_left"});
    add("heap_", {"rate", "recent_rate", "noise"});
    add("heap_", {"collections", "since", "lateness", "highest_lateness"});
    add("heap_old_", {"free", "until_full", "since_change", "since_swept"});
    add("lateness_rank_", {"2", "8", "32", "128"});
    add("lateness_step_", {"4_8", "8_16", "16_32", "32_64"});
    return all;
}

std::string
SecondsText(Nanos time)
{
    return FormatFileTime(NanoSeconds(time.count()));
}

} // namespace

const std::vector<std::string>&
ForecastInputNames()
{
    static const std::vector<std::string> names = ListInputs();
    return names;
}

/** Keeps the record as forecast::SuspicionCore does, and suspects no peer. */
class ForecastInputsFile::Listener : public detection::FailureDetector
{
  public:
    Listener(ForecastInputsFile& file, const HeartbeatSurvey::Pair& pair)
        : m_out(file.m_file.Stream()),
          m_record(file.m_observers[pair.observer]),
          m_row(file.m_openRows.emplace_back()),
          m_period(pair.period),
          m_pair(file.m_hasPairs ? Format("{},{},", pair.observer, pair.target) : "")
    {
    }

    void OnArrival(const detection::PeerArrival& arrival) override
    {
        using Verdict = detection::HeartbeatOrder::Verdict;
        const Verdict order = m_order.Take(arrival);
        if (order == Verdict::LATE)
        {
            return;
        }
        const auto silence =
            m_record.Add(arrival, m_period, m_row.empty() || order == Verdict::RESTART);
        if (silence)
        {
            m_out << m_row << ',' << SecondsText(arrival.arrived - m_arrived) << ','
                  << FormatFileNumber(silence->lateness) << '\n';
        }
        else if (!m_row.empty())
        {
            m_out << m_row << ",,\n";
        }
        m_arrived = arrival.arrived;
        m_row = m_pair + std::to_string(arrival.sequence) + ',' + SecondsText(m_arrived) + ',' +
                SecondsText(m_period) + ',' + SecondsText(m_record.PathOf(arrival.peer).UntilDue());
        for (const float input : m_record.Describe(arrival.peer))
        {
            m_row += ',' + FormatFileNumber(input);
        }
    }

    void Start(Nanos /* now */) override
    {
    }

    double Level(Nanos /* now */) const override
    {
        return 0;
    }

    bool Suspects(Nanos /* now */) const override
    {
        return false;
    }

    std::optional<Nanos> Deadline() const override
    {
        return std::nullopt;
    }

  private:
    std::ostream& m_out;
    forecast::ObserverRecord& m_record;
    std::string& m_row; //!< of the last heartbeat
    Nanos m_period;
    std::string m_pair; //!< the first cells of a row
    detection::HeartbeatOrder m_order;
    Nanos m_arrived{}; //!< the last heartbeat
};

ForecastInputsFile::ForecastInputsFile(const std::string& path, bool hasPairs)
    : m_file(path),
      m_hasPairs(hasPairs)
{
    m_file.Stream() << (hasPairs ? "observer,target," : "") << "seq,arrived_s,period_s,due_s,"
                    << codec::Join(ForecastInputNames(), ",") << ",next_silence_s,next_lateness\n";
}

std::unique_ptr<detection::FailureDetector>
ForecastInputsFile::Listen(const HeartbeatSurvey::Pair& pair)
{
    return std::make_unique<Listener>(*this, pair);
}

void
ForecastInputsFile::Commit()
{
    for (const std::string& row : m_openRows)
    {
        m_file.Stream() << row << (row.empty() ? "" : ",,\n");
    }
    m_file.Commit();
}

} // namespace ns3
