#ifndef NODE_SERVICE_QUEUE_H
#define NODE_SERVICE_QUEUE_H

#include "ns3/event-id.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <deque>
#include <functional>

namespace ns3
{

/** The jobs that were finished in a second; times are from submission to end. */
struct ServiceSecond
{
    uint32_t jobs{0};
    Time total;
    Time worst;
};

/**
 * A server that does one job after the other, in order, and can be stalled: what a host's CPU and
 * its disk have in common.
 */
class NodeServiceQueue
{
  public:
    /** @param finished called with the time that a job took, before its work; may be empty */
    explicit NodeServiceQueue(std::function<void(Time)> finished = {});
    ~NodeServiceQueue();
    NodeServiceQueue(const NodeServiceQueue&) = delete;
    NodeServiceQueue& operator=(const NodeServiceQueue&) = delete;

    /** @return whether a job without delay or cost could be done on the spot */
    bool IsFree() const;

    /**
     * Adds a job behind all others.
     * @param latency how long it takes until the job can start, counted from now and overlapping
     *                with the latencies and the work of the jobs before it; at least 0
     * @param cost how long the server is busy with it, at least 0
     * @param work called at its end
     */
    void Submit(Time latency, Time cost, std::function<void()> work);

    /** Jobs that may not start yet may do so at `time`, now or later, whatever their latency was.
     */
    void MakeReady(Time time);

    /** Multiplies what the jobs still cost, that of the one in progress included. */
    void ScaleCosts(double factor);

    /** Nothing starts, goes on or ends for `span` from now; a job in progress goes on afterwards.
     */
    void StallFor(Time span);

    /** @return whether the server is stalled now */
    bool IsStalled() const;

    /** Forgets all jobs and any stall. */
    void Clear();

    /** @return jobs not finished */
    std::size_t Size() const;

    /** @return what was finished in the last whole second of simulated time */
    ServiceSecond LastSecond() const;

    /** @return how long the job at the head has been there; without one, how long a stall lasts by
     * now */
    Time OldestWait() const;

  private:
    /** One job. */
    struct Job
    {
        Time submitted;             //!< when it came
        Time ready;                 //!< may not start before
        Time cost;                  //!< how long it keeps the server
        std::function<void()> work; //!< what to call at its end
    };

    void StartHead();
    void ScheduleFinish();
    void FinishHead();
    void Count(Time took);

    std::function<void(Time)> m_finished;
    std::deque<Job> m_jobs; //!< the head is the one in progress or waiting to start
    EventId m_finish;       //!< end of the head; pending exactly while there is a head
    Time m_headStart;       //!< when the head starts or started
    Time m_headEnd;         //!< when m_finish happens
    Time m_stalledSince;    //!< begin of the last stall
    Time m_stalledUntil;    //!< end of the last stall
    int64_t m_second{0};    //!< the one that m_present is of
    ServiceSecond m_present;
    ServiceSecond m_before; //!< the one before it
};

} // namespace ns3

#endif /* NODE_SERVICE_QUEUE_H */
