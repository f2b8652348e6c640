#include "node-service-queue.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

int64_t
SecondOf(Time time)
{
    return time.GetNanoSeconds() / 1'000'000'000;
}

} // namespace

NodeServiceQueue::NodeServiceQueue(std::function<void(Time)> finished)
    : m_finished(std::move(finished))
{
}

NodeServiceQueue::~NodeServiceQueue()
{
    m_finish.Cancel();
}

bool
NodeServiceQueue::IsFree() const
{
    return m_jobs.empty() && !IsStalled();
}

void
NodeServiceQueue::Submit(Time latency, Time cost, std::function<void()> work)
{
    const Time now = Simulator::Now();
    m_jobs.push_back(Job{now, now + latency, cost, std::move(work)});
    if (m_jobs.size() == 1)
    {
        StartHead();
    }
}

void
NodeServiceQueue::MakeReady(Time time)
{
    const Time now = Simulator::Now();
    for (Job& job : m_jobs)
    {
        job.ready = job.ready > now ? time : job.ready;
    }
    if (!m_jobs.empty() && m_headStart > now)
    {
        StartHead();
    }
}

void
NodeServiceQueue::ScaleCosts(double factor)
{
    const auto scale = [factor](Time cost) { return Seconds(cost.GetSeconds() * factor); };
    for (Job& job : m_jobs)
    {
        job.cost = scale(job.cost);
    }
    if (!m_jobs.empty())
    {
        const Time from = std::max({Simulator::Now(), m_headStart, m_stalledUntil});
        m_headEnd = from + scale(m_headEnd - from);
        ScheduleFinish();
    }
}

void
NodeServiceQueue::StallFor(Time span)
{
    const Time now = Simulator::Now();
    m_stalledSince = IsStalled() ? m_stalledSince : now;
    const Time before = std::max(m_stalledUntil, now);
    m_stalledUntil = std::max(before, now + span);
    if (m_jobs.empty() || m_stalledUntil == before)
    {
        return;
    }
    if (m_headStart < now)
    {
        m_headEnd += m_stalledUntil - before;
    }
    else
    {
        m_headStart = std::max(m_headStart, m_stalledUntil);
        m_headEnd = m_headStart + m_jobs.front().cost;
    }
    ScheduleFinish();
}

bool
NodeServiceQueue::IsStalled() const
{
    return m_stalledUntil > Simulator::Now();
}

void
NodeServiceQueue::Clear()
{
    m_finish.Cancel();
    m_jobs.clear();
    m_stalledUntil = Time(0);
}

std::size_t
NodeServiceQueue::Size() const
{
    return m_jobs.size();
}

ServiceSecond
NodeServiceQueue::LastSecond() const
{
    const int64_t second = SecondOf(Simulator::Now());
    return second == m_second ? m_before : second == m_second + 1 ? m_present : ServiceSecond();
}

Time
NodeServiceQueue::OldestWait() const
{
    const Time now = Simulator::Now();
    return !m_jobs.empty() ? now - m_jobs.front().submitted
           : IsStalled()   ? now - m_stalledSince
                           : Time(0);
}

void
NodeServiceQueue::Count(Time took)
{
    const int64_t second = SecondOf(Simulator::Now());
    if (second != m_second)
    {
        m_before = second == m_second + 1 ? m_present : ServiceSecond();
        m_present = ServiceSecond();
        m_second = second;
    }
    ++m_present.jobs;
    m_present.total += took;
    m_present.worst = std::max(m_present.worst, took);
    if (m_finished)
    {
        m_finished(took);
    }
}

void
NodeServiceQueue::StartHead()
{
    const Time now = Simulator::Now();
    const Job& head = m_jobs.front();
    m_headStart = std::max({head.ready, now, m_stalledUntil});
    m_headEnd = m_headStart + head.cost;
    ScheduleFinish();
}

void
NodeServiceQueue::ScheduleFinish()
{
    m_finish.Cancel();
    m_finish =
        Simulator::Schedule(m_headEnd - Simulator::Now(), &NodeServiceQueue::FinishHead, this);
}

void
NodeServiceQueue::FinishHead()
{
    // The next job is under way before this one's work runs: the work may submit, stall or clear.
    std::function<void()> work = std::move(m_jobs.front().work);
    Count(Simulator::Now() - m_jobs.front().submitted);
    m_jobs.pop_front();
    if (!m_jobs.empty())
    {
        StartHead();
    }
    work();
}

} // namespace ns3
