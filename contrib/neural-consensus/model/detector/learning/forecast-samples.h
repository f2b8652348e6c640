// SPDX-License-Identifier: MIT
#ifndef FORECAST_SAMPLES_H
#define FORECAST_SAMPLES_H

#include "model/codec/draws.h"
#include "model/detector/forecast/observer-record.h"
#include "observed.h"

#include "ns3/failure-detector.h"
#include "ns3/heartbeat-order.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace ns3::forecast
{

/** What was known when a silence began, and how late the next heartbeat was. */
struct Sample
{
    Inputs known{};
    float lateness{0}; //!< in periods
};

/**
 * What a network of servers teaches. Its latest heartbeats decide on wrong suspicions, and are
 * rare. So it keeps the latest ones of all heartbeats, the latest ones of a random eighth, those of
 * an eighth of these, and so on; and some of all.
 */
class ForecastSamples
{
  public:
    /** Samples that stand for the latest heartbeats. */
    struct Later
    {
        const Sample* samples{nullptr}; //!< the latest first
        std::size_t count{0};           //!< at least 1
    };

    /**
     * @param most latest ones of each part, above 0; three times as many are kept of all
     * @param seed of the choice
     */
    ForecastSamples(std::size_t most, uint64_t seed);

    /**
     * @param lateness of a heartbeat, in periods
     * @param describe what was known before it; called only for the few samples that are kept
     */
    void Add(float lateness, const std::function<Inputs()>& describe);

    /** Puts samples in order, after the last Add(). */
    void Finish();

    /** @return how many were added */
    std::size_t Count() const;

    /** @param count of heartbeats, from 1 to Count() */
    Later Latest(double count) const;

    /** @return some of all, the latest first */
    const std::vector<Sample>& Some() const;

  private:
    static constexpr std::size_t PARTS = 3;
    static constexpr double SMALLER = 8; //!< than the part before

    std::size_t m_most;
    codec::Draws m_draws;
    std::size_t m_count{0};
    std::array<std::vector<Sample>, PARTS> m_latest; //!< heaps, least late on top, until Finish()
    std::vector<Sample> m_some;
};

/** Says where the next sample of a path belongs. */
using SampleSink = std::function<ForecastSamples&(const PathRecord& path)>;

/** Listens to the heartbeats of one peer in the place of a detector, and suspects nobody. */
class SampleCollector : public detection::FailureDetector
{
  public:
    /**
     * @param period of the heartbeats
     * @param observer of the peer, shared by its collectors; not null
     * @param sink takes what is learned
     */
    SampleCollector(Nanos period, std::shared_ptr<ObserverRecord> observer, SampleSink sink);

    void Start(Nanos now) override;
    void OnArrival(const detection::PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    std::shared_ptr<ObserverRecord> m_observer;
    SampleSink m_sink;
    Nanos m_period;
    detection::HeartbeatOrder m_order;
    std::optional<Trouble> m_common; //!< as of the last heartbeat, if there was one
};

/** Lets a new observer receive these heartbeats. */
void CollectSamples(const Observed& observed, const SampleSink& sink);

/**
 * @param observed to learn from
 * @param most as for ForecastSamples
 * @param seed of the choice
 */
ForecastSamples SamplesOf(const Observed& observed, std::size_t most, uint64_t seed);

} // namespace ns3::forecast

#endif /* FORECAST_SAMPLES_H */
