// SPDX-License-Identifier: MIT
#include "part-collector.h"

#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

namespace
{

constexpr std::size_t MOST_ATTEMPTS = 8;
/// Assumed until one is measured.
constexpr int64_t FIRST_ROUND_TRIP_MS = 100;
/// Weight of the past in the round trip and in the reorder window.
constexpr int64_t SAMPLES_IN_THE_MEAN = 8;

} // namespace

PartCollector::PartCollector(std::function<void(const PartHeader&)> request)
    : m_request(std::move(request))
{
}

PartCollector::~PartCollector()
{
    for (auto& [number, message] : m_messages)
    {
        message.timer.Cancel();
    }
}

Ptr<Packet>
PartCollector::Add(const PartHeader& header, Ptr<Packet> part)
{
    Message& message = Find(header);
    Learn(message, header.attempt);
    const uint64_t bit = uint64_t{1} << header.index;
    if ((message.missing & bit) == 0 || header.count != message.parts.size())
    {
        return nullptr;
    }
    message.parts[header.index] = part;
    message.missing &= ~bit;
    message.activeAt = Simulator::Now();
    if (message.missing != 0)
    {
        if (message.missing < bit && header.attempt == message.askedAt.size())
        {
            NoteOverdue(message); // parts are sent in order, and this was the last one expected
        }
        return nullptr;
    }
    message.timer.Cancel();
    const auto whole = Create<Packet>();
    for (const Ptr<Packet>& each : std::exchange(message.parts, {}))
    {
        whole->AddAtEnd(each);
    }
    return whole;
}

PartCollector::Message&
PartCollector::Find(const PartHeader& header)
{
    if (const auto known = m_messages.find(header.message); known != m_messages.end())
    {
        return known->second;
    }
    const Time now = Simulator::Now();
    const Time expired = now - Seconds(LIFETIME_SECONDS);
    for (; !m_arrivals.empty() && m_messages.at(m_arrivals.front()).begunAt < expired;
         m_arrivals.pop_front())
    {
        m_messages.extract(m_arrivals.front()).mapped().timer.Cancel();
    }
    if (!m_arrivals.empty())
    {
        Message& previous = m_messages.at(m_arrivals.back());
        if (previous.missing != 0 && !previous.overdueSince && previous.askedAt.empty())
        {
            NoteOverdue(previous);
        }
    }
    m_arrivals.push_back(header.message);
    Message& message = m_messages[header.message];
    message.number = header.message;
    message.parts.resize(header.count);
    message.missing = ~uint64_t{0} >> (PartHeader::MOST_PARTS - header.count);
    message.begunAt = message.activeAt = now;
    AwaitParts(message);
    return message;
}

void
PartCollector::Learn(const Message& message, uint8_t attempt)
{
    const Time now = Simulator::Now();
    if (attempt == 0 && message.overdueSince)
    {
        const Time longest = Seconds(LIFETIME_SECONDS / MOST_ATTEMPTS);
        m_reorderWindow = Min(longest, Max(m_reorderWindow, 2 * (now - *message.overdueSince)));
    }
    else if (attempt > 0 && attempt <= message.askedAt.size())
    {
        const Time took = now - message.askedAt[attempt - 1];
        const Time before = m_roundTrip.value_or(took);
        m_roundTrip = before + (took - before) / SAMPLES_IN_THE_MEAN;
        m_reorderWindow -= m_reorderWindow / SAMPLES_IN_THE_MEAN;
    }
}

void
PartCollector::NoteOverdue(Message& message)
{
    message.overdueSince = message.overdueSince.value_or(Simulator::Now());
    message.timer.Cancel();
    message.timer = Simulator::Schedule(m_reorderWindow, [this, &message] { Ask(message); });
}

void
PartCollector::AwaitParts(Message& message)
{
    const Time patience =
        (m_reorderWindow + 2 * m_roundTrip.value_or(MilliSeconds(FIRST_ROUND_TRIP_MS))) *
        (1 << (std::max<std::size_t>(message.askedAt.size(), 1) - 1));
    const Time left = message.activeAt + patience - Simulator::Now();
    if (!left.IsStrictlyPositive())
    {
        Ask(message);
        return;
    }
    message.timer = Simulator::Schedule(left, [this, &message] { AwaitParts(message); });
}

void
PartCollector::Ask(Message& message)
{
    if (message.askedAt.size() == MOST_ATTEMPTS)
    {
        return;
    }
    message.activeAt = message.askedAt.emplace_back(Simulator::Now());
    PartHeader request;
    request.message = message.number;
    request.attempt = static_cast<uint8_t>(message.askedAt.size());
    request.missing = message.missing;
    m_request(request);
    AwaitParts(message);
}

} // namespace ns3
