#include "random-plan.h"

#include "fault-draw.h"
#include "fault-kind.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>

namespace ns3::faults
{

namespace
{

/** The lane of mild faults pauses so many times longer than the others. */
constexpr int MILD_LANE_GAPS = 2;

std::vector<double>
AllWeights(const RandomPlanOptions& options)
{
    std::vector<double> weights(options.weights.begin(), options.weights.end());
    weights.insert(weights.end(), options.addedWeights.begin(), options.addedWeights.end());
    return weights;
}

/** Draws faults one by one; knows which servers are taken until when. */
class PlanDrawer
{
  public:
    PlanDrawer(const RandomPlanOptions& options, const UniformSource& uniform)
        : m_options(options),
          m_weights(AllWeights(options)),
          m_uniform(uniform),
          m_draw(options, uniform, [this](uint32_t except) { return DrawServer(m_now, except); }),
          m_busyUntil(options.servers + 1)
    {
    }

    FaultPlan Draw()
    {
        std::vector<Lane> lanes(m_options.lanes > 0 ? m_options.lanes
                                                    : (m_options.servers - 1) / 2);
        if (Weight(true) > 0)
        {
            lanes.push_back({{}, true});
        }
        for (Lane& lane : lanes)
        {
            lane.next = m_options.warmup + Gap(lane);
        }
        FaultPlan plan;
        for (;;)
        {
            // The earliest lane next, so that the servers that are busy at this time are known.
            Lane& lane = *std::ranges::min_element(lanes, [](const Lane& a, const Lane& b) {
                return a.next < b.next;
            });
            if (lane.next >= m_options.duration)
            {
                break;
            }
            if (!lane.mild && !AnyIdle(lane.next))
            {
                lane.next += Gap(lane);
                continue;
            }
            const FaultSpec fault = DrawFault(lane);
            const Nanos end = *LatestEnd(fault);
            for (const uint32_t server : TouchedServers(fault))
            {
                if (!lane.mild)
                {
                    m_busyUntil[server] = end + m_options.meanGap / 10; // no gap is shorter
                }
            }
            lane.next = end + Gap(lane);
            plan.push_back(fault);
        }
        // The jitter inside a period may swap two starts.
        std::ranges::stable_sort(plan, [](const FaultSpec& a, const FaultSpec& b) {
            return a.start < b.start;
        });
        return plan;
    }

  private:
    /** Has one fault at a time. */
    struct Lane
    {
        Nanos next{};     //!< when its next fault comes
        bool mild{false}; //!< has mild faults only, at any server
    };

    Nanos Gap(const Lane& lane)
    {
        const Nanos gap = m_draw.Exponential(m_options.meanGap) * (lane.mild ? MILD_LANE_GAPS : 1);
        return m_draw.Chance(m_options.longGapShare) ? 4 * gap : gap;
    }

    /** @return sum of the weights of all kinds, or of mild ones */
    double Weight(bool mild) const
    {
        double sum = 0;
        for (std::size_t i = 0; i < m_weights.size(); ++i)
        {
            sum += WeightOf(i, mild);
        }
        return sum;
    }

    double WeightOf(std::size_t kind, bool mild) const
    {
        return mild && !IsMild(static_cast<FaultKind>(kind)) ? 0 : m_weights[kind];
    }

    /** The server that the fault is at; both ends where it is a single link. */
    static std::vector<uint32_t> TouchedServers(const FaultSpec& fault)
    {
        const std::vector<Cut>& cuts = fault.parameters.cuts;
        const bool isLink = !cuts.empty() && std::ranges::all_of(cuts, [&](const Cut& cut) {
            return cut == cuts.front() || Cut{cut.to, cut.from} == cuts.front();
        });
        return isLink ? std::vector<uint32_t>{cuts.front().from, cuts.front().to}
                      : std::vector<uint32_t>{FaultyServer(fault)};
    }

    /** With as many lanes as a minority has servers there always is one, and three. */
    bool AnyIdle(Nanos now) const
    {
        return std::any_of(m_busyUntil.begin() + 1, m_busyUntil.end(), [now](Nanos until) {
            return until <= now;
        });
    }

    /** @return an idle server, or any if there is none but `except` */
    uint32_t DrawServer(Nanos now, uint32_t except = 0)
    {
        std::vector<uint32_t> idle;
        for (uint32_t id = 1; id <= m_options.servers; ++id)
        {
            if (id != except && m_busyUntil[id] <= now)
            {
                idle.push_back(id);
            }
        }
        if (idle.empty())
        {
            return except < m_options.servers ? except + 1 : 1;
        }
        return idle[m_draw.Pick(idle.size())];
    }

    FaultKind DrawKind(bool mild)
    {
        double at = m_uniform() * Weight(mild);
        std::size_t last = 0;
        for (std::size_t i = 0; i < m_weights.size(); ++i)
        {
            const double weight = WeightOf(i, mild);
            if (weight > 0)
            {
                last = i;
                if (at < weight)
                {
                    break;
                }
                at -= weight;
            }
        }
        return static_cast<FaultKind>(last);
    }

    FaultSpec DrawFault(const Lane& lane);

    const RandomPlanOptions& m_options;
    std::vector<double> m_weights; //!< by kind
    const UniformSource& m_uniform;
    FaultDraw m_draw;
    std::vector<Nanos> m_busyUntil; //!< by server id
    Nanos m_now{};                  //!< when the fault comes that is being drawn
};

FaultSpec
PlanDrawer::DrawFault(const Lane& lane)
{
    m_now = lane.next;
    FaultSpec fault;
    fault.kind = DrawKind(lane.mild);
    const KindDescription& kind = Describe(fault.kind);
    fault.start =
        lane.next + Nanos(static_cast<int64_t>(
                        static_cast<double>(m_options.heartbeatPeriod.count()) * m_uniform()));
    fault.duration = m_draw.Exponential(kind.isBrief ? m_options.meanCrash : m_options.meanTrouble);
    fault.parameters = kind.defaults;
    fault.parameters.exact = true;
    fault.parameters.node = {FaultTarget::Role::ID,
                             lane.mild ? 1 + m_draw.Pick(m_options.servers)
                                       : DrawServer(lane.next)};
    if (kind.draw)
    {
        kind.draw(m_draw, fault);
    }
    return fault;
}

void
Check(bool good, const char* message)
{
    if (!good)
    {
        throw std::invalid_argument(std::string("random faults: ") + message + " was expected");
    }
}

} // namespace

FaultPlan
GenerateRandomPlan(const RandomPlanOptions& options, const UniformSource& uniform)
{
    Check(options.servers >= 3, "a cluster of 3 servers or more");
    Check(options.duration > Nanos{}, "a duration above 0s");
    Check(options.warmup >= Nanos{}, "a warm-up of 0s or more");
    Check(options.meanGap > Nanos{} && options.meanCrash > Nanos{} &&
              options.meanTrouble > Nanos{} && options.heartbeatPeriod > Nanos{},
          "a mean gap, crash, trouble and heartbeat period above 0s");
    Check(options.longGapShare >= 0 && options.longGapShare <= 1, "a share of long gaps of 0..1");
    Check(options.splits >= 0 && options.splits <= 1, "a share of splits of 0..1");
    Check(options.noise >= Nanos{}, "a noise of 0s or more");
    Check(options.loss >= 0 && options.loss <= 1, "a loss of 0..1");
    Check(options.timeCompression > 0, "a time compression above 0");
    const std::vector<double> weights = AllWeights(options);
    Check(std::ranges::all_of(weights, [](double w) { return w >= 0; }) &&
              std::ranges::any_of(weights, [](double w) { return w > 0; }),
          "weights of 0 or more, one of them above 0,");
    for (std::size_t kind = 0; kind < weights.size(); ++kind)
    {
        Check(weights[kind] == 0 || !IsComposite(static_cast<FaultKind>(kind)),
              "a weight of 0 for kinds that choose servers of their own");
    }
    return PlanDrawer(options, uniform).Draw();
}

std::array<double, FAULT_KIND_COUNT>
DefaultWeights()
{
    std::array<double, FAULT_KIND_COUNT> weights{};
    for (std::size_t kind = 0; kind < weights.size(); ++kind)
    {
        weights[kind] = Describe(static_cast<FaultKind>(kind)).weight;
    }
    return weights;
}

bool
IsMild(FaultKind kind)
{
    return Describe(kind).isMild;
}

uint32_t
FaultyServer(const FaultSpec& fault)
{
    const std::vector<Cut>& cuts = fault.parameters.cuts;
    if (cuts.empty())
    {
        return fault.parameters.node.id;
    }
    for (const uint32_t candidate : {cuts.front().from, cuts.front().to})
    {
        if (std::ranges::all_of(cuts, [&](const Cut& cut) {
                return cut.from == candidate || cut.to == candidate;
            }))
        {
            return candidate;
        }
    }
    return 0;
}

std::optional<Nanos>
LatestEnd(const FaultSpec& fault)
{
    if (const auto latestEnd = Describe(fault.kind).latestEnd)
    {
        return latestEnd(fault);
    }
    return fault.duration ? std::make_optional(fault.start + *fault.duration) : std::nullopt;
}

} // namespace ns3::faults
