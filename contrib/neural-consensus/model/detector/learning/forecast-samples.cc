// SPDX-License-Identifier: MIT
#include "forecast-samples.h"

#include <algorithm>
#include <utility>

namespace ns3::forecast
{

namespace
{

bool
IsLater(const Sample& a, const Sample& b)
{
    return a.lateness > b.lateness;
}

/** Puts a sample into a heap, in place of the least late one if the heap is full. */
void
Keep(const Sample& sample, std::size_t most, std::vector<Sample>& heap)
{
    if (heap.size() == most)
    {
        std::ranges::pop_heap(heap, IsLater);
        heap.pop_back();
    }
    heap.push_back(sample);
    std::ranges::push_heap(heap, IsLater);
}

} // namespace

ForecastSamples::ForecastSamples(std::size_t most, uint64_t seed)
    : m_most(most),
      m_draws(seed)
{
}

void
ForecastSamples::Add(float lateness, const std::function<Inputs()>& describe)
{
    ++m_count;
    double lot = m_draws.Share();
    for (auto part = m_latest.begin(); part != m_latest.end() && lot < 1; ++part, lot *= SMALLER)
    {
        if (part->size() < m_most || lateness > part->front().lateness)
        {
            Keep({describe(), lateness}, m_most, *part);
        }
    }
    // Each sample stays with the same chance, however many follow (reservoir sampling).
    if (m_some.size() < 3 * m_most)
    {
        m_some.push_back({describe(), lateness});
    }
    else if (const std::size_t place = m_draws.Below(m_count); place < m_some.size())
    {
        m_some[place] = {describe(), lateness};
    }
}

void
ForecastSamples::Finish()
{
    for (std::vector<Sample>& part : m_latest)
    {
        std::ranges::stable_sort(part, IsLater);
    }
    std::ranges::stable_sort(m_some, IsLater);
    m_some.shrink_to_fit();
}

std::size_t
ForecastSamples::Count() const
{
    return m_count;
}

ForecastSamples::Later
ForecastSamples::Latest(double count) const
{
    const auto first = [](const std::vector<Sample>& samples, double wanted) {
        const auto whole = static_cast<std::size_t>(wanted);
        return Later{samples.data(), std::clamp<std::size_t>(whole, 1, samples.size())};
    };
    double wanted = count;
    for (const std::vector<Sample>& part : m_latest)
    {
        if (!part.empty() && wanted <= static_cast<double>(part.size()))
        {
            return first(part, wanted);
        }
        wanted /= SMALLER;
    }
    return first(m_some, count * static_cast<double>(m_some.size()) / static_cast<double>(m_count));
}

const std::vector<Sample>&
ForecastSamples::Some() const
{
    return m_some;
}

SampleCollector::SampleCollector(Nanos period,
                                 std::shared_ptr<ObserverRecord> observer,
                                 SampleSink sink)
    : m_observer(std::move(observer)),
      m_sink(std::move(sink)),
      m_period(period)
{
}

void
SampleCollector::Start(Nanos /* now */)
{
}

void
SampleCollector::OnArrival(const detection::PeerArrival& arrival)
{
    using Verdict = detection::HeartbeatOrder::Verdict;
    const Verdict order = arrival.kind == detection::PeerArrival::Kind::HEARTBEAT
                              ? m_order.Take(arrival)
                              : Verdict::LATE;
    if (order == Verdict::LATE)
    {
        return;
    }
    if (m_common && order == Verdict::NEXT)
    {
        const PathRecord& path = m_observer->PathOf(arrival.peer);
        m_sink(path).Add(path.LatenessAt(arrival.arrived),
                         [&] { return path.Describe(*m_common); });
    }
    m_observer->Add(arrival, m_period, order == Verdict::RESTART);
    m_common = m_observer->Common();
}

double
SampleCollector::Level(Nanos /* now */) const
{
    return 0;
}

bool
SampleCollector::Suspects(Nanos /* now */) const
{
    return false;
}

std::optional<Nanos>
SampleCollector::Deadline() const
{
    return std::nullopt;
}

void
CollectSamples(const Observed& observed, const SampleSink& sink)
{
    const auto observer = std::make_shared<ObserverRecord>();
    std::vector<std::unique_ptr<SampleCollector>> peers;
    detection::PeerArrival arrival;
    for (const Heard& heard : observed.heartbeats)
    {
        while (peers.size() < heard.peer)
        {
            peers.push_back(std::make_unique<SampleCollector>(observed.period, observer, sink));
        }
        arrival.peer = heard.peer;
        arrival.sequence = heard.sequence;
        arrival.peerClock = heard.sent;
        arrival.arrived = heard.arrived;
        arrival.heap = heard.heap;
        peers[heard.peer - 1]->OnArrival(arrival);
    }
}

ForecastSamples
SamplesOf(const Observed& observed, std::size_t most, uint64_t seed)
{
    ForecastSamples samples(most, seed);
    CollectSamples(observed, [&samples](const PathRecord&) -> ForecastSamples& { return samples; });
    samples.Finish();
    return samples;
}

} // namespace ns3::forecast
