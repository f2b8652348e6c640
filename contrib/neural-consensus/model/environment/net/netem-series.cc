#include "netem-series.h"

#include "ns3/int64x64.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <stdexcept>
#include <tuple>
#include <utility>

namespace ns3
{

namespace
{

/** As Time::GetSeconds(), to the last bit, but without a Time. */
double
ToSeconds(int64_t steps)
{
    static const int64x64_t second = int64x64_t::Invert(Seconds(1).GetTimeStep());
    int64x64_t seconds(steps);
    seconds.MulByInvert(second);
    return seconds.GetDouble();
}

NetemSamples
ToPlain(const std::vector<NetemSample>& samples)
{
    std::vector<NetemSamples::Plain> plain;
    plain.reserve(samples.size());
    for (const NetemSample& sample : samples)
    {
        plain.push_back({sample.at.GetTimeStep(), sample.delay.GetTimeStep(), sample.loss});
    }
    return NetemSamples(std::move(plain));
}

} // namespace

NetemSamples::NetemSamples(std::vector<Plain> samples)
    : m_samples(std::make_shared<const std::vector<Plain>>(std::move(samples)))
{
}

std::size_t
NetemSamples::size() const
{
    return m_samples ? m_samples->size() : 0;
}

bool
NetemSamples::empty() const
{
    return size() == 0;
}

NetemSample
NetemSamples::operator[](std::size_t i) const
{
    const Plain& sample = (*m_samples)[i];
    return {Time(sample.at), Time(sample.delay), sample.loss};
}

std::vector<NetemSamples::Plain>::const_iterator
NetemSamples::begin() const
{
    return m_samples ? m_samples->begin() : std::vector<Plain>::const_iterator();
}

std::vector<NetemSamples::Plain>::const_iterator
NetemSamples::end() const
{
    return m_samples ? m_samples->end() : std::vector<Plain>::const_iterator();
}

NetemSeries::NetemSeries(const std::vector<NetemSample>& samples, Time period, Time start)
    : NetemSeries(ToPlain(samples), period, start, Time(0))
{
}

NetemSeries::NetemSeries(NetemSamples samples, Time period, Time start, Time constant)
    : m_samples(std::move(samples)),
      m_period(period.GetTimeStep()),
      m_start(start.GetTimeStep()),
      m_constant(constant.GetTimeStep()),
      m_loss(CreateObject<UniformRandomVariable>())
{
    if (m_samples.empty() || m_start < 0 || m_start >= m_period)
    {
        throw std::invalid_argument("series: expected a sample, and a start within the period");
    }
    int64_t last = -1;
    for (const NetemSamples::Plain& sample : m_samples)
    {
        if (sample.at <= last || sample.at >= m_period || sample.delay < m_constant ||
            !(sample.loss >= 0.0 && sample.loss <= 1.0))
        {
            throw std::invalid_argument("series: expected samples in order of time within the "
                                        "period, delays of at least 0 s and losses from 0 to 1");
        }
        last = sample.at;
    }
    Summarise();
}

NetemProcess::Effect
NetemSeries::Meet(Time now)
{
    const int64_t at = (now.GetTimeStep() + m_start) % m_period;
    const auto next =
        std::upper_bound(m_samples.begin(),
                         m_samples.end(),
                         at,
                         [](int64_t time, const auto& sample) { return time < sample.at; });
    const auto sample = std::prev(next == m_samples.begin() ? m_samples.end() : next);
    return {m_loss->GetValue(0.0, 1.0) < sample->loss, Time(sample->delay - m_constant)};
}

/** @return for each sample the share of all packets that meet it and arrive, and its delay */
std::vector<NetemSeries::Part>
NetemSeries::Arriving() const
{
    const double period = ToSeconds(m_period);
    std::vector<Part> parts;
    parts.reserve(m_samples.size());
    for (auto sample = m_samples.begin(); sample != m_samples.end(); ++sample)
    {
        const auto next = std::next(sample);
        const int64_t until = next == m_samples.end() ? m_samples.begin()->at + m_period : next->at;
        const double share = ToSeconds(until - sample->at) / period * (1.0 - sample->loss);
        parts.push_back({sample->delay - m_constant, share});
    }
    return parts;
}

void
NetemSeries::Summarise()
{
    double sum = 0.0;
    double squares = 0.0;
    const std::vector<Part> parts = Arriving();
    for (const Part& part : parts)
    {
        // Counted from the first one on, so that small differences of long delays are not lost.
        const double delay = ToSeconds(part.delay - parts.front().delay);
        m_arriving += part.share;
        sum += part.share * delay;
        squares += part.share * delay * delay;
    }
    if (m_arriving > 0.0)
    {
        m_deviation =
            Seconds(std::sqrt(std::max(squares / m_arriving - std::pow(sum / m_arriving, 2), 0.0)));
    }
}

Time
NetemSeries::Deviation() const
{
    return m_deviation;
}

Time
NetemSeries::Bound(double share) const
{
    if (!m_bounds.contains(share))
    {
        std::vector<Part> parts = Arriving();
        std::ranges::sort(parts, [](const Part& a, const Part& b) {
            return std::tie(a.delay, a.share) < std::tie(b.delay, b.share);
        });
        double within = 0.0;
        const auto last =
            std::find_if(parts.begin(), std::prev(parts.end()), [&](const Part& part) {
                within += part.share;
                return m_arriving <= 0.0 || 1.0 - within / m_arriving <= share;
            });
        m_bounds[share] = Time(last->delay);
    }
    return m_bounds.at(share);
}

double
NetemSeries::Loss() const
{
    return std::max(1.0 - m_arriving, 0.0);
}

int64_t
NetemSeries::AssignStreams(int64_t stream)
{
    m_loss->SetStream(stream);
    return 1;
}

} // namespace ns3
