// SPDX-License-Identifier: MIT
#include "path-slowness.h"

#include <algorithm>
#include <limits>

namespace ns3::judge
{

namespace
{

constexpr double LEAST_MORE_DELAY = 0.010; // seconds
constexpr double LEAST_DELAY_FACTOR = 1.25;
constexpr double LEAST_MORE_LOSS = 0.1;
constexpr double ROUNDING = 1e-9; // so that one lost packet of ten is not over a tenth

constexpr std::chrono::minutes TIME_OF_USUAL{5};
/** The usual values are found anew so often. The first ones come from this time itself. */
constexpr std::chrono::seconds STEP_OF_USUAL{10};

/** Two slots in a row. */
struct PathWindow
{
    TimeSpan span;
    double delay{0}; //!< the lower mean of the two, in seconds; infinite if no packet arrived
    double loss{0};
};

using PathWindows = std::vector<PathWindow>::const_iterator;

double
MedianOf(PathWindows first, PathWindows last, double PathWindow::* value)
{
    std::vector<double> values;
    std::for_each(first, last, [&](const PathWindow& window) { values.push_back(window.*value); });
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

bool
IsSlowerThan(const PathWindow& window, const PathWindow& usual)
{
    return window.loss > usual.loss + LEAST_MORE_LOSS + ROUNDING ||
           window.delay >
               std::max(usual.delay + LEAST_MORE_DELAY, usual.delay * LEAST_DELAY_FACTOR);
}

/** The others act on the host alone, or have a symptom that says what they do to packets. */
bool
ActsOnPackets(const faults::FaultRecord& fault)
{
    using Kind = faults::FaultKind;
    static const std::set<Kind> ofHost{Kind::SLOW_CPU,
                                       Kind::SLOW_DISK,
                                       Kind::DISK_STALL,
                                       Kind::CLOCK_SKEW,
                                       Kind::PAUSE,
                                       Kind::DEGRADE};
    return !fault.ofNetwork && !ofHost.contains(fault.kind);
}

} // namespace

double
PathPackets::Slot::MeanDelay() const
{
    return arrived > 0 ? double{delays} / arrived : std::numeric_limits<double>::infinity();
}

PathPackets::PathPackets(Nanos period)
    : m_slotLength(ShortestSilence(period) / 2)
{
}

void
PathPackets::AddSent(Nanos sentAt)
{
    const auto place = static_cast<std::size_t>(sentAt / m_slotLength);
    m_slots.resize(std::max(m_slots.size(), place + 1));
    ++m_slots[place].sent;
}

void
PathPackets::AddArrived(Nanos sentAt, Nanos delay)
{
    Slot& slot = m_slots.at(sentAt / m_slotLength);
    ++slot.arrived;
    slot.delays += std::chrono::duration<float>(delay).count();
}

TimeSet
PathPackets::WhenNaturallySlow(const TimeSet& disturbed) const
{
    std::vector<PathWindow> windows;
    TimeSpan span{{}, 2 * m_slotLength};
    for (std::size_t i = 0; i + 1 < m_slots.size(); ++i)
    {
        const double sent = m_slots[i].sent + m_slots[i + 1].sent;
        const double arrived = m_slots[i].arrived + m_slots[i + 1].arrived;
        if (sent > 0 && !disturbed.Overlaps(span))
        {
            const double delay = std::min(m_slots[i].MeanDelay(), m_slots[i + 1].MeanDelay());
            windows.push_back({span, delay, 1 - arrived / sent});
        }
        span = {span.start + m_slotLength, span.end + m_slotLength};
    }

    const std::ptrdiff_t step = std::max<Nanos>(STEP_OF_USUAL, 10 * m_slotLength) / m_slotLength;
    const std::ptrdiff_t memory = std::max<std::ptrdiff_t>(TIME_OF_USUAL / m_slotLength, step);
    const auto count = static_cast<std::ptrdiff_t>(windows.size());
    TimeSet slow;
    PathWindow usual;
    for (std::ptrdiff_t i = 0; i < count; ++i)
    {
        if (i % step == 0)
        {
            const auto first = windows.cbegin() + std::max<std::ptrdiff_t>(i - memory, 0);
            const auto last = windows.cbegin() + std::min(std::max(i, step), count);
            usual.delay = MedianOf(first, last, &PathWindow::delay);
            usual.loss = MedianOf(first, last, &PathWindow::loss);
        }
        if (IsSlowerThan(windows[i], usual))
        {
            slow.Add(windows[i].span);
        }
    }
    return slow;
}

TimeSet
WhenDisturbed(neural::Link link,
              const faults::FaultLog& log,
              const std::vector<faults::PauseSpan>& stalls,
              const faults::LabelOptions& cluster,
              Nanos end)
{
    const auto isEnd = [link](uint32_t node) { return node == link.first || node == link.second; };
    const auto isLink = [&](faults::Cut cut) { return isEnd(cut.from) && isEnd(cut.to); };
    // Packets are under way when a fault begins, and later ones queue behind those that it delays.
    const Nanos margin = cluster.heartbeatPeriod + 2 * cluster.pathLatency;
    TimeSet disturbed({end - margin, Nanos::max()});
    const auto add = [&](const faults::Span& span, Nanos delay = {}) {
        disturbed.Add({span.start - margin, Until(end, span).end + margin + 2 * delay});
    };
    for (const faults::FaultRecord& fault : log.faults)
    {
        const bool isHit =
            fault.links.empty() ? isEnd(fault.node) : std::ranges::any_of(fault.links, isLink);
        if (isHit && ActsOnPackets(fault))
        {
            add(fault.span);
        }
    }
    static const std::set<std::string> ofPackets{"link", "omission", "nic", "queue"};
    for (const faults::SymptomSpan& symptom : log.symptoms)
    {
        const auto& peers = symptom.peers;
        if (isEnd(symptom.node) && ofPackets.contains(symptom.subtype) &&
            (peers.empty() || std::ranges::any_of(peers, isEnd)))
        {
            add(symptom.span, symptom.delay);
        }
    }
    for (const faults::DownSpan& down : log.downs)
    {
        if (isEnd(down.node))
        {
            add(down.span);
        }
    }
    // What waits for a paused host may be lost with it, or come too late to be matched.
    for (const std::vector<faults::PauseSpan>* pauses : {&log.pauses, &stalls})
    {
        for (const auto& [span, server] : *pauses)
        {
            if (isEnd(server) && Until(end, span).Length() >= cluster.heartbeatPeriod)
            {
                add(span);
            }
        }
    }
    return disturbed;
}

} // namespace ns3::judge
