// SPDX-License-Identifier: MIT
#include "equal-rates.h"

#include "deadlines-file.h"
#include "model/codec/format.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

namespace ns3
{

using detection::DetectorSpec;

namespace
{

/** Steps over the whole range of a knob; then so many within one step, twice. */
constexpr int COARSE_STEPS = 15;
constexpr int FINE_STEPS = 8;
constexpr int ROUNDS = 3;

/** The key that makes a detector slower and wrong less often as it rises, and its range. */
struct Knob
{
    enum Unit
    {
        NONE,
        PERIODS,
        PERIODS_AFTER_ONE //!< a timeout below a period is wrong after every heartbeat
    };

    const char* key;
    double low;
    double high;
    Unit unit{NONE};
};

const Knob*
KnobOf(const std::string& detector)
{
    static const std::map<std::string, Knob> knobs{
        {"adr", {"timeout", 0.002, 1000, Knob::PERIODS_AFTER_ONE}},
        {"bertier", {"phi", 0.5, 1e5}},
        {"cassandra", {"threshold", 0.4, 400}},
        {"chen-nfd-e", {"alpha", 0.002, 1000, Knob::PERIODS}},
        {"chen-nfd-s", {"alpha", 0.002, 1000, Knob::PERIODS}},
        {DeadlinesFile::DETECTOR, {"factor", 0.25, 64}},
        {"dynatune", {"safety", 0.5, 1e5}},
        {"fixed-timeout", {"timeout", 0.002, 1000, Knob::PERIODS_AFTER_ONE}},
        {"longest-silence", {"factor", 0.1, 16}},
        {"neural", {"cost", 1, 1e9}},
        {"phi-gaussian", {"threshold", 0.3, 1e6}},
        {"phi-logistic", {"threshold", 0.3, 1e6}},
        {"recent-delay", {"timeout", 0.002, 1000, Knob::PERIODS_AFTER_ONE}},
        {"two-window", {"margin", 0.002, 1000, Knob::PERIODS}}};
    const auto found = knobs.find(detector);
    return found == knobs.end() ? nullptr : &found->second;
}

/** @return what settings that compete with each other have in common */
DetectorSpec
WithoutKnob(DetectorSpec spec)
{
    const Knob* knob = KnobOf(spec.name);
    if (knob == nullptr)
    {
        spec.parameters.clear();
    }
    else
    {
        spec.parameters.erase(knob->key);
    }
    return spec;
}

bool
AreSame(const DetectorSpec& a, const DetectorSpec& b)
{
    return a.name == b.name && a.parameters == b.parameters;
}

bool
Keeps(const detection::QosStatistics& qos, double rate)
{
    return qos.detections.MeanSeconds() && qos.MistakesPerHour().value_or(HUGE_VAL) <= rate;
}

/** Turns the knob of one detector. */
class Search
{
  public:
    Search(DetectorSpec spec, Nanos period)
        : m_spec(std::move(spec)),
          m_knob(KnobOf(m_spec.name)),
          m_period(InSeconds(period))
    {
        // The neural detector has one more way to set its knob.
        const auto& given = m_spec.parameters;
        if (m_knob != nullptr && (given.contains(m_knob->key) || given.contains("false-positives")))
        {
            m_knob = nullptr;
        }
    }

    /** @return the values to try next; a single one, which means nothing, where there is no knob */
    std::set<double> Next(const std::vector<double>& rates) const
    {
        if (m_knob == nullptr)
        {
            return m_tried.empty() ? std::set<double>{0} : std::set<double>();
        }
        std::set<double> values;
        const auto divide = [&values](double low, double high, int steps) {
            for (int step = 1; step < steps; ++step)
            {
                values.insert(low * std::pow(high / low, static_cast<double>(step) / steps));
            }
        };
        if (m_tried.empty())
        {
            values = {m_knob->low, m_knob->high};
            divide(m_knob->low, m_knob->high, COARSE_STEPS);
        }
        for (const double rate : rates)
        {
            const auto first = std::ranges::find_if(m_tried, [&](const auto& tried) {
                return Keeps(tried.second, rate);
            });
            if (first != m_tried.begin() && first != m_tried.end())
            {
                divide(std::prev(first)->first, first->first, FINE_STEPS);
            }
        }
        return values;
    }

    DetectorSpec SettingFor(double value) const
    {
        DetectorSpec spec = m_spec;
        if (m_knob != nullptr)
        {
            value += m_knob->unit == Knob::PERIODS_AFTER_ONE ? 1 : 0;
            value *= m_knob->unit == Knob::NONE ? 1 : m_period;
            spec.parameters[m_knob->key] =
                value < 1e4 ? Format("{:.4g}", value) : Format("{:.0f}", value);
        }
        return spec;
    }

    void Add(double value, detection::QosStatistics qos)
    {
        m_tried.emplace(value, std::move(qos));
    }

    /** Puts a setting into the place of the best one, if it is better. */
    void Improve(AtRate& found) const
    {
        for (const auto& [value, qos] : m_tried)
        {
            if (Keeps(qos, found.rate) &&
                (!found.best ||
                 qos.detections.MeanSeconds() < found.best->qos.detections.MeanSeconds()))
            {
                found.best = {SettingFor(value), qos};
            }
        }
    }

  private:
    DetectorSpec m_spec;
    const Knob* m_knob; //!< null where the detector is tried as it is
    double m_period;    //!< in seconds
    std::map<double, detection::QosStatistics> m_tried; //!< by the value of the knob
};

void
TryNext(std::vector<Search>& searches, const std::vector<double>& rates, const TrySettings& replay)
{
    std::vector<std::pair<Search*, double>> trials;
    std::vector<DetectorSpec> settings;
    for (Search& search : searches)
    {
        for (const double value : search.Next(rates))
        {
            trials.emplace_back(&search, value);
            settings.push_back(search.SettingFor(value));
        }
    }
    if (settings.empty())
    {
        return;
    }
    std::vector<detection::QosStatistics> results = replay(settings);
    for (std::size_t i = 0; i < trials.size(); ++i)
    {
        trials[i].first->Add(trials[i].second, std::move(results[i]));
    }
}

} // namespace

std::vector<AtRate>
CompareAtEqualRates(const std::vector<DetectorSpec>& detectors,
                    const std::vector<double>& rates,
                    Nanos period,
                    const TrySettings& replay)
{
    std::vector<Search> searches;
    searches.reserve(detectors.size());
    for (const DetectorSpec& spec : detectors)
    {
        searches.emplace_back(spec, period);
    }
    for (int round = 0; round < ROUNDS; ++round)
    {
        TryNext(searches, rates, replay);
    }
    std::vector<AtRate> all;
    for (const double rate : rates)
    {
        for (std::size_t i = 0; i < detectors.size(); ++i)
        {
            const DetectorSpec detector = WithoutKnob(detectors[i]);
            const auto known = std::ranges::find_if(all, [&](const AtRate& each) {
                return each.rate == rate && AreSame(each.detector, detector);
            });
            searches[i].Improve(known != all.end() ? *known
                                                   : all.emplace_back(AtRate{rate, detector, {}}));
        }
    }
    return all;
}

} // namespace ns3
