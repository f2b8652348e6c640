// SPDX-License-Identifier: MIT
#include "forecast-trainer.h"

#include "forecast-gradient.h"
#include "model/codec/draws.h"
#include "random-network.h"
#include "young-samples.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

namespace ns3::forecast
{

using codec::Draws;

namespace
{

using Weights = LatenessNetwork::Weights;

constexpr std::size_t RAREST = 2; //!< heartbeats that are later, at least, than one that is drawn
constexpr double COMMONEST = 0.3; //!< share of heartbeats that are later, at most

/** Samples that are later than a random lateness, and some of all. */
struct Contrast
{
    Contrast(const ForecastSamples& from, Draws& draws)
        : some(&from.Some())
    {
        const auto all = static_cast<double>(from.Count());
        const double least = std::min<double>(RAREST, COMMONEST * all);
        const double drawn = draws.Scale(least, COMMONEST * all);
        share = drawn / all;
        later = from.Latest(drawn);
        limit = std::max(later.samples[later.count - 1].lateness, LEAST_LATENESS) * 0.999F;
    }

    const std::vector<Sample>* some;
    ForecastSamples::Later later;
    double share{0}; //!< of all heartbeats that are later
    float limit{0};  //!< the lateness
};

/** Steps against the gradient (AdamW, Loshchilov & Hutter 2019). */
class AdamW
{
  public:
    void Step(Weights& weights, const Weights& gradient, double rate, double decay)
    {
        constexpr double FIRST = 0.9;
        constexpr double SECOND = 0.999;
        constexpr double LONGEST = 5;
        constexpr std::size_t FIXED = 2 * INPUTS; // mean and scale of the inputs stay
        std::vector<float> values = LatenessNetwork::Flat(weights);
        const std::vector<float> deltas = LatenessNetwork::Flat(gradient);
        double norm = 0;
        for (const float delta : deltas)
        {
            norm += static_cast<double>(delta) * delta;
        }
        const double shorter = std::min(1.0, LONGEST / (std::sqrt(norm) + 1e-9));
        ++m_steps;
        const double first = 1 - std::pow(FIRST, m_steps);
        const double second = 1 - std::pow(SECOND, m_steps);
        for (std::size_t i = FIXED; i < values.size(); ++i)
        {
            const double delta = deltas[i] * shorter;
            m_first[i] = FIRST * m_first[i] + (1 - FIRST) * delta;
            m_second[i] = SECOND * m_second[i] + (1 - SECOND) * delta * delta;
            const double step = m_first[i] / first / (std::sqrt(m_second[i] / second) + 1e-8);
            values[i] -= static_cast<float>(rate * (step + decay * values[i]));
        }
        weights = LatenessNetwork::Shaped(values);
    }

  private:
    int m_steps{0};
    std::array<double, LatenessNetwork::SIZE> m_first{};
    std::array<double, LatenessNetwork::SIZE> m_second{};
};

/** @return the rate of learning: it rises over a tenth of the steps, and falls as a cosine */
double
RateAt(std::size_t step, const ForecastTraining& training)
{
    constexpr double RISING = 0.1;
    constexpr double START = 0.04;
    const double done = static_cast<double>(step) / static_cast<double>(training.steps);
    const double share =
        done < RISING ? 0.5 - 0.5 * std::cos(std::numbers::pi * done / RISING)
                      : 0.5 + 0.5 * std::cos(std::numbers::pi * (done - RISING) / (1 - RISING));
    return training.learningRate * (done < RISING ? START + (1 - START) * share : share);
}

template <std::size_t IN, std::size_t OUT>
void
Initialise(std::array<std::array<float, IN>, OUT>& layer, double size, Draws& draws)
{
    for (auto& row : layer)
    {
        for (float& weight : row)
        {
            weight = static_cast<float>(draws.Between(-size, size) / std::sqrt(IN));
        }
    }
}

double
WeightOf(const ForecastCourse& course)
{
    return course.networks.empty() ? 0 : course.weight;
}

const ForecastCourse&
DrawCourse(const std::vector<ForecastCourse>& courses, Draws& draws)
{
    double all = 0;
    for (const ForecastCourse& course : courses)
    {
        all += WeightOf(course);
    }
    double left = draws.Between(0, all);
    auto at = courses.begin();
    while (at + 1 != courses.end() && left >= WeightOf(*at))
    {
        left -= WeightOf(*at);
        ++at;
    }
    return *at;
}

ForecastCourse
FirstMinutesOf(const std::vector<Observed>& paths, uint64_t seed)
{
    YoungSamples young(seed);
    for (std::size_t i = 0; i < paths.size(); ++i)
    {
        young.Add(paths[i], i);
    }
    return {2, young.Take()};
}

} // namespace

Weights
StartForecast(const std::vector<ForecastCourse>& courses, uint64_t seed)
{
    Weights weights{};
    std::array<double, INPUTS> sums{};
    std::array<double, INPUTS> squares{};
    double count = 0;
    for (const ForecastCourse& course : courses)
    {
        for (const ForecastSamples& network : course.networks)
        {
            for (const Sample& sample : network.Some())
            {
                count += 1;
                for (std::size_t input = 0; input < INPUTS; ++input)
                {
                    sums[input] += sample.known[input];
                    squares[input] += sample.known[input] * sample.known[input];
                }
            }
        }
    }
    for (std::size_t i = 0; i < INPUTS; ++i)
    {
        const double mean = sums[i] / count;
        const double variance = std::max(0.0, squares[i] / count - mean * mean);
        weights.mean[i] = static_cast<float>(mean);
        weights.scale[i] = static_cast<float>(std::sqrt(variance) + 0.1);
    }
    Draws draws(seed);
    Initialise(weights.first, 1, draws);
    Initialise(weights.second, 1, draws);
    Initialise(weights.last, 0.1, draws);
    Initialise(weights.past, 0.1, draws);
    constexpr std::size_t COMPONENTS = LatenessDistribution<double>::HELD_UP;
    weights.lastBias.fill(0.5);
    for (std::size_t i = 0; i < COMPONENTS; ++i)
    {
        weights.lastBias[COMPONENTS + i] = -6 + 8 * static_cast<float>(i) / (COMPONENTS - 1);
    }
    weights.lastBias[3 * COMPONENTS] = 0;
    weights.lastBias[3 * COMPONENTS + 1] = 0;
    weights.lastBias[3 * COMPONENTS + 3] = -3;
    return weights;
}

Weights
LearnForecast(const Weights& weights,
              const std::vector<ForecastCourse>& courses,
              const ForecastTraining& training)
{
    Weights learned = weights;
    Draws draws(training.seed);
    AdamW optimiser;
    const LatenessNetwork teacher(weights);
    const auto rows = static_cast<double>(training.networks * training.samples);
    for (std::size_t step = 0; step < training.steps; ++step)
    {
        Weights gradient{};
        const LatenessNetwork network(learned);
        for (std::size_t i = 0; i < training.networks; ++i)
        {
            const ForecastCourse& course = DrawCourse(courses, draws);
            const Contrast contrast(course.networks[draws.Below(course.networks.size())], draws);
            const auto learn = [&](const Sample& sample, bool isLater) {
                if (course.rehearsal > 0)
                {
                    AddDistanceGradient(network,
                                        teacher,
                                        sample.known,
                                        course.rehearsal / rows,
                                        gradient);
                    return;
                }
                AddGradient(network,
                            {&sample, isLater, contrast.limit, contrast.share},
                            1 / rows,
                            gradient);
            };
            for (std::size_t k = 0; k < training.samples; ++k)
            {
                learn(contrast.later.samples[draws.Below(contrast.later.count)], true);
                learn((*contrast.some)[draws.Below(contrast.some->size())], false);
            }
        }
        optimiser.Step(learned, gradient, RateAt(step, training), training.weightDecay);
        if (training.progress)
        {
            training.progress(step + 1, training.steps);
        }
    }
    return learned;
}

Weights
AdaptForecast(const Weights& weights,
              std::vector<ForecastSamples> recordings,
              const std::vector<Observed>& paths,
              ForecastTraining training)
{
    constexpr uint64_t NETWORKS = 120;
    constexpr uint64_t YOUNG_NETWORKS = 1000;
    constexpr double HOURS = 2;
    constexpr std::size_t SAMPLES = 200;
    constexpr double BALANCE = 10000; // heartbeats at which the rehearsal has the weight 1
    double heartbeats = 0;
    for (const ForecastSamples& recording : recordings)
    {
        heartbeats += static_cast<double>(recording.Count());
    }
    const double rehearsal = BALANCE / heartbeats;
    const uint64_t seed = training.seed;
    std::vector<ForecastCourse> courses{{2, std::move(recordings)}, {2, {}, rehearsal}};
    for (uint64_t i = 0; i < NETWORKS; ++i)
    {
        const auto make = i % 2 == 0 ? MakeRandomNetwork : MakeRandomHosts;
        courses[1].networks.push_back(SamplesOf(make(1000 * seed + i, HOURS), SAMPLES, seed));
    }
    YoungSamples young(seed);
    young.AddSynthetic(YOUNG_NETWORKS, nullptr);
    courses.push_back({0.5, young.Take(), rehearsal});
    courses.push_back(FirstMinutesOf(paths, seed));
    training.weightDecay = 0;
    return LearnForecast(weights, courses, training);
}

Weights
ForecastFromScratch(std::vector<ForecastSamples> recordings,
                    const std::vector<Observed>& paths,
                    const ForecastTraining& training)
{
    const std::vector<ForecastCourse> courses{{2, std::move(recordings)},
                                              FirstMinutesOf(paths, training.seed)};
    return LearnForecast(StartForecast(courses, training.seed), courses, training);
}

} // namespace ns3::forecast
