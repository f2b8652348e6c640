#include "fault-draw.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace ns3::faults
{

namespace
{

constexpr double LEAST_LOSS = 0.003;                         //!< one message in 17 s
constexpr Nanos LEAST_NOISE = std::chrono::microseconds(10); //!< of a pair without any

Nanos
Span(double seconds)
{
    return Nanos(std::llround(seconds * 1e9));
}

} // namespace

FaultDraw::FaultDraw(const RandomPlanOptions& options,
                     const UniformSource& uniform,
                     PeerSource drawPeer)
    : m_options(options),
      m_uniform(uniform),
      m_drawPeer(std::move(drawPeer))
{
}

const RandomPlanOptions&
FaultDraw::Options() const
{
    return m_options;
}

double
FaultDraw::Between(double low, double high) const
{
    return low + (high - low) * m_uniform();
}

double
FaultDraw::LogBetween(double low, double high) const
{
    return low * std::pow(high / low, m_uniform());
}

Nanos
FaultDraw::Length(double seconds)
{
    return std::max(Nanos(std::chrono::milliseconds(1)), Span(seconds));
}

Nanos
FaultDraw::Length(double low, double high) const
{
    return Length(LogBetween(low, high));
}

bool
FaultDraw::Chance(double share) const
{
    return m_uniform() < share;
}

uint32_t
FaultDraw::Pick(uint32_t count) const
{
    return std::min(static_cast<uint32_t>(m_uniform() * count), count - 1);
}

Nanos
FaultDraw::Exponential(Nanos mean) const
{
    const double draw = std::clamp(-std::log1p(-m_uniform()), 0.1, 4.0);
    return Length(draw * InSeconds(mean));
}

std::vector<uint32_t>
FaultDraw::Shuffled(uint32_t self) const
{
    std::vector<uint32_t> peers(m_options.servers);
    std::iota(peers.begin(), peers.end(), 1);
    peers.erase(peers.begin() + (self - 1));
    for (std::size_t i = peers.size() - 1; i > 0; --i)
    {
        std::swap(peers[i], peers[Pick(i + 1)]);
    }
    return peers;
}

std::vector<uint32_t>
FaultDraw::Peers(uint32_t self) const
{
    std::vector<uint32_t> peers = Shuffled(self);
    peers.resize(1 + Pick(peers.size()));
    std::ranges::sort(peers);
    return peers;
}

Nanos
FaultDraw::Delay() const
{
    const double noise = InSeconds(std::max(m_options.noise, LEAST_NOISE));
    return Span(LogBetween(0.1 * noise, std::max(0.3, 30 * noise)));
}

double
FaultDraw::Loss() const
{
    return LogBetween(std::clamp(m_options.loss / 3, LEAST_LOSS, 0.3), 0.7);
}

void
FaultDraw::Cuts(FaultParameters& p) const
{
    const uint32_t self = p.node.id;
    if (m_options.splits > 0 && Chance(m_options.splits))
    {
        Split(p, 1);
        return;
    }
    const auto direction = static_cast<CutDirection>(Chance(0.5) ? 0 : 1 + Pick(2));
    if (Chance(0.4))
    {
        p.direction = direction;
        return;
    }
    std::vector<uint32_t> peers = Peers(self);
    if (peers.size() == 1)
    {
        peers = {m_drawPeer(self)};
    }
    for (const uint32_t peer : peers)
    {
        if (direction != CutDirection::OUT)
        {
            p.cuts.push_back({peer, self});
        }
        if (direction != CutDirection::IN)
        {
            p.cuts.push_back({self, peer});
        }
    }
    std::ranges::sort(p.cuts);
    p.node = {}; // a plan names either cuts or a node
}

bool
FaultDraw::MayHitBackbone(FaultParameters& p) const
{
    const bool hits = m_options.servers >= 4 && Chance(0.25);
    if (hits)
    {
        Split(p, 2);
    }
    return hits;
}

void
FaultDraw::Split(FaultParameters& p, uint32_t fewest) const
{
    // The server and some others on one side, the larger one on the other.
    std::vector<uint32_t> servers = Shuffled(p.node.id);
    servers.insert(servers.begin(), p.node.id);
    const auto middle =
        servers.begin() + fewest + Pick(std::max(fewest, m_options.servers / 2) - fewest + 1);
    for (auto one = servers.begin(); one != middle; ++one)
    {
        for (auto other = middle; other != servers.end(); ++other)
        {
            p.cuts.push_back({*one, *other});
            p.cuts.push_back({*other, *one});
        }
    }
    std::ranges::sort(p.cuts);
    p.node = {};
}

} // namespace ns3::faults
