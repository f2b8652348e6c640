// SPDX-License-Identifier: MIT
#include "cluster-run.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <set>
#include <span>

namespace ns3::neural
{

namespace
{

using namespace std::chrono_literals;
using Ends = ClusterRun::Ends;

/** A brief fault shows only after its end, and the judge allows for that. */
constexpr auto LAG_OF_SYMPTOMS = 600ms;
/** The features show a fault for so long after its end. */
constexpr auto TRACE_OF_SYMPTOMS = 4s;
constexpr auto WARNING_LEAD = 8s;
/** Downloads and bursts of requests fill a queue for less than this, which is worth no incident. */
constexpr auto LASTING_QUEUE = 20s;

/** How one thing stands at one step. A later value overrules an earlier one. */
enum class Standing : uint8_t
{
    WELL,
    EXCUSED, //!< by a queue that stays full, or by a fault that has just ended
    FAULTY
};

/** The states of a run, step by step. */
class StatesAtSteps
{
  public:
    StatesAtSteps(const std::vector<TrueState>& states,
                  std::chrono::nanoseconds first,
                  std::size_t steps)
        : m_first(first),
          m_steps(steps)
    {
        for (const TrueState& each : states)
        {
            Add(each);
        }
    }

    /** A path has the ids of the file, and a server the peer 0. */
    Standing Of(const std::string& state, Ends path, std::size_t step) const
    {
        const auto found = m_standings.find({state, path});
        return found == m_standings.end() ? Standing::WELL : found->second[step];
    }

    bool Holds(const std::string& state, Ends path, std::size_t step) const
    {
        return Of(state, path, step) == Standing::FAULTY;
    }

  private:
    /** A network's usual slowness counts as healthy, or the diagnosis would never be quiet. */
    void Add(const TrueState& each)
    {
        const Ends path{each.server, each.peer};
        const bool isUsual = each.origin == "natural" ||
                             (each.origin == "queue" && each.end - each.start < LASTING_QUEUE);
        if (each.state == "down" || each.state == "paused" || each.state == "cut")
        {
            Raise(each.state, path, each.start, each.end, Standing::FAULTY);
        }
        else if (!isUsual)
        {
            Raise(each.state, path, each.start, each.end + TRACE_OF_SYMPTOMS, Standing::EXCUSED);
            if (each.origin != "queue")
            {
                Raise(each.state, path, each.start, each.end + LAG_OF_SYMPTOMS, Standing::FAULTY);
            }
        }
        if (each.origin == "exhaustion")
        {
            const auto warned = std::max(each.start, each.end - WARNING_LEAD);
            Raise("failing", path, each.start, each.end + TRACE_OF_SYMPTOMS, Standing::EXCUSED);
            Raise("failing", path, warned, each.end, Standing::FAULTY);
        }
    }

    void Raise(const std::string& state,
               Ends path,
               std::chrono::nanoseconds start,
               std::chrono::nanoseconds end,
               Standing standing)
    {
        const auto stepAfter = [this](std::chrono::nanoseconds time) {
            return time < m_first
                       ? 0
                       : std::min<std::size_t>((time - m_first) / CLUSTER_STEP + 1, m_steps);
        };
        std::vector<Standing>& own = m_standings.try_emplace({state, path}, m_steps).first->second;
        for (std::size_t step = stepAfter(start); step < stepAfter(end); ++step)
        {
            own[step] = std::max(own[step], standing);
        }
    }

    std::chrono::nanoseconds m_first;
    std::size_t m_steps;
    std::map<std::pair<std::string, Ends>, std::vector<Standing>> m_standings;
};

/** Labels one step with what a right incident would say. */
class StepLabels
{
  public:
    StepLabels(const ClusterRun& run, const StatesAtSteps& states, std::size_t step)
        : m_states(states),
          m_step(step),
          m_peers(run.servers),
          m_slowPeers(run.servers)
    {
        for (const auto& [a, b] : run.links)
        {
            for (const auto& [server, peer] : {Ends{a, b}, Ends{b, a}})
            {
                m_peers[server].push_back(peer);
                if (OfPaths(a, b) == Standing::FAULTY)
                {
                    m_slowPeers[server].push_back(peer);
                }
            }
        }
    }

    std::array<ClusterRun::Label, SERVER_OUTPUTS> OfServer(uint32_t server) const
    {
        const bool isHidden = std::ranges::all_of(m_peers[server], [&](uint32_t peer) {
            return IsHidden(server, peer);
        });
        const auto own = [&](const std::string& state) {
            return LabelOf(m_states.Of(state, {server + 1, 0}, m_step), isHidden);
        };
        return {own("processor"),
                own("memory"),
                own("disk"),
                LabelOf(OfOwnLink(server), isHidden),
                own("lying"),
                own("failing")};
    }

    /** The paths of a server whose own link is slow are no incident of their own. */
    ClusterRun::Label OfLink(uint32_t a, uint32_t b) const
    {
        const bool isOfServer = std::max(OfOwnLink(a), OfOwnLink(b)) == Standing::FAULTY;
        return LabelOf(OfPaths(a, b), isOfServer || IsHidden(a, b) || IsHidden(b, a));
    }

  private:
    static ClusterRun::Label LabelOf(Standing standing, bool isHidden)
    {
        if (standing == Standing::WELL)
        {
            return ClusterRun::NO;
        }
        return standing == Standing::FAULTY && !isHidden ? ClusterRun::YES : ClusterRun::ANY;
    }

    bool IsHidden(uint32_t from, uint32_t to) const
    {
        const auto isStopped = [this](uint32_t server) {
            return m_states.Holds("down", {server + 1, 0}, m_step) ||
                   m_states.Holds("paused", {server + 1, 0}, m_step);
        };
        return isStopped(from) || isStopped(to) ||
               m_states.Holds("cut", {from + 1, to + 1}, m_step);
    }

    Standing OfPaths(uint32_t a, uint32_t b) const
    {
        return std::max(m_states.Of("link", {a + 1, b + 1}, m_step),
                        m_states.Of("link", {b + 1, a + 1}, m_step));
    }

    /** Slow paths are a server's own link if they are most of its paths, and meet only there. */
    Standing OfOwnLink(uint32_t server) const
    {
        const auto isSlowPath = [this](uint32_t a) {
            return [this, a](uint32_t b) { return OfPaths(a, b) != Standing::WELL; };
        };
        const auto slowPathsOf = [&](uint32_t end) {
            return static_cast<std::size_t>(std::ranges::count_if(m_peers[end], isSlowPath(end)));
        };
        const std::size_t all = m_peers[server].size();
        const std::size_t slow = slowPathsOf(server);
        const bool isCentre = std::ranges::all_of(m_peers[server], [&](uint32_t peer) {
            return !isSlowPath(server)(peer) || slowPathsOf(peer) == 1;
        });
        Standing byPaths = Standing::WELL;
        if (slow >= 2 && (slow == all || (isCentre && 2 * slow >= all)))
        {
            byPaths = isCentre && 2 * m_slowPeers[server].size() > all ? Standing::FAULTY
                                                                       : Standing::EXCUSED;
        }
        return std::max(byPaths, m_states.Of("link", {server + 1, 0}, m_step));
    }

    const StatesAtSteps& m_states;
    std::size_t m_step;
    std::vector<std::vector<uint32_t>> m_peers;     //!< by server, the other ends of its links
    std::vector<std::vector<uint32_t>> m_slowPeers; //!< those whose link has a fault
};

/** @return a run with its servers, pairs and links, but without steps */
ClusterRun
LayoutOf(const CorpusRun& run)
{
    ClusterRun layout;
    std::set<Ends> pairs;
    std::set<Ends> links;
    for (const CorpusRow& row : run.rows)
    {
        layout.servers = std::max({layout.servers, row.observer, row.target});
        pairs.emplace(row.observer - 1, row.target - 1);
        links.insert(std::minmax(row.observer - 1, row.target - 1));
    }
    layout.pairs.assign_range(pairs);
    layout.links.assign_range(links);
    return layout;
}

} // namespace

std::optional<ClusterRun>
ToClusterRun(const CorpusRun& run, const Normaliser& normaliser)
{
    if (!run.states || run.profile != Profile::VITALS || !run.missing.empty() || run.rows.empty())
    {
        return std::nullopt;
    }
    ClusterRun result = LayoutOf(run);
    const auto [earliest, latest] =
        std::ranges::minmax(run.rows | std::views::transform(&CorpusRow::time));
    result.steps = (latest - earliest) / CLUSTER_STEP + 1;
    const StatesAtSteps states(*run.states, earliest, result.steps);

    const std::size_t width = normaliser.Mean().size();
    result.isPresent.resize(result.steps * result.pairs.size());
    result.rows.resize(result.isPresent.size() * width);
    std::vector<float> normalised(width);
    for (const auto [index, row] : std::views::enumerate(run.rows))
    {
        const std::size_t step = (row.time - earliest) / CLUSTER_STEP;
        const auto pair =
            std::ranges::lower_bound(result.pairs, Ends{row.observer - 1, row.target - 1});
        const std::size_t place = step * result.pairs.size() + (pair - result.pairs.begin());
        if (result.isPresent[place] == 0 && !states.Holds("paused", {row.observer, 0}, step))
        {
            result.isPresent[place] = 1;
            normaliser.Apply(&run.features[index * width], normalised.data(), 1);
            std::ranges::transform(normalised, &result.rows[place * width], [](float value) {
                return static_cast<int8_t>(value * ClusterRun::UNITS + std::copysign(0.5F, value));
            });
        }
    }

    for (std::size_t step = 0; step < result.steps; ++step)
    {
        const std::size_t pairs = result.pairs.size();
        if (!std::ranges::contains(std::span(result.isPresent).subspan(step * pairs, pairs), 1))
        {
            result.serverLabels.resize((step + 1) * result.servers * SERVER_OUTPUTS,
                                       ClusterRun::ANY);
            result.linkLabels.resize((step + 1) * result.links.size(), ClusterRun::ANY);
            continue;
        }
        const StepLabels labels(result, states, step);
        for (uint32_t server = 0; server < result.servers; ++server)
        {
            result.serverLabels.append_range(labels.OfServer(server));
        }
        for (const auto& [a, b] : result.links)
        {
            result.linkLabels.push_back(labels.OfLink(a, b));
        }
    }
    return result;
}

} // namespace ns3::neural
