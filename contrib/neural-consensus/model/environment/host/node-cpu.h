#ifndef NODE_CPU_H
#define NODE_CPU_H

#include "node-service-queue.h"

#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/random-variable-stream.h"

#include <functional>
#include <utility>

namespace ns3
{

class Node;

/**
 * The processor of one host, as its software feels it: each piece of work (a message to handle, a
 * timer that fired) waits for its turn, runs in the order of submission and takes effect at its
 * end.
 *
 * A healthy processor costs nothing by default: work then runs inside Execute(), and no event is
 * scheduled. A degraded one delays it in three ways:
 * - *slowdown*: MessageCost is multiplied by a factor, and the scheduler gives the process its turn
 *   at random moments only, a Poisson process. All that has come by then starts at the turn, so
 * that each piece waits an exponential time of the same mean, however much there is to do;
 * - *pause*: nothing runs for a while (garbage collection, a frozen virtual machine);
 * - *halt*: what waits is lost and new work is ignored, until Resume().
 *
 * A slowdown that changes or ends does so for the work that waits, too.
 *
 * Attributes: MessageCost (default 0 s), what one piece of work takes on an undegraded processor.
 */
class NodeCpu : public Object
{
  public:
    static TypeId GetTypeId();

    NodeCpu();
    ~NodeCpu() override;

    /** @return the processor of a node; a healthy one is aggregated to it if it has none */
    static Ptr<NodeCpu> Of(Ptr<Node> node);

    /**
     * Runs work behind all work submitted before, or on the spot where nothing delays it.
     * @param work callable without arguments; copyable
     */
    template <typename Work>
    void Execute(Work&& work)
    {
        if (RunsAtOnce())
        {
            work();
        }
        else if (!m_halted)
        {
            Enqueue(std::function<void()>(std::forward<Work>(work)));
        }
    }

    /**
     * Runs work behind all that waits when its own turn comes: after a pause, that is all that came
     * during it. For those who judge others by what they have heard of them.
     * @param work as for Execute()
     */
    template <typename Work>
    void ExecuteLast(Work&& work)
    {
        Execute([this, last = std::forward<Work>(work)] {
            if (GetBacklog() == 0)
            {
                last();
            }
            else
            {
                Execute(last);
            }
        });
    }

    /**
     * Keeps the processor busy: work that comes later waits until it is done.
     * @param span that it takes on an undegraded processor, at least 0
     */
    void Spend(Time span);

    /**
     * @param factor multiplies MessageCost and what is spent, at least 1; 1 for none
     * @param meanSchedulingLatency mean time until the process has its next turn; 0 for always
     */
    virtual void SetSlowdown(double factor, Time meanSchedulingLatency);

    /** Stops the world for `span` from now; overlapping pauses last until the later end. */
    virtual void PauseFor(Time span);

    /** @return whether a pause lasts */
    bool IsPaused() const;

    /** Drops all waiting work, ends a pause and ignores new work. */
    virtual void Halt();

    /** Accepts work again after Halt(); a slowdown stays as it is. */
    void Resume();

    /** @return whether Halt() is in effect */
    bool IsHalted() const;

    /** @return pieces of work that wait */
    std::size_t GetBacklog() const;

    /** @return the pieces of work that waited or took time, as counted by the host */
    const NodeServiceQueue& GetQueue() const;

    /** @return what all work that was submitted so far takes on an undegraded processor */
    Time GetLoad() const;

    /** @return streams used, 1 */
    int64_t AssignStreams(int64_t stream);

  protected:
    void DoDispose() override;

    bool m_mayRunAtOnce{true}; //!< false where all work has to pass through Enqueue()

  private:
    bool RunsAtOnce() const;
    void DrawTurn();
    virtual void Enqueue(std::function<void()> work);

    Time m_messageCost;                        //!< attribute MessageCost
    Time m_load;                               //!< for GetLoad()
    double m_factor{1};                        //!< multiplies the cost
    Time m_latencyMean;                        //!< mean wait for the next turn
    Time m_turn{NanoSeconds(-1)};              //!< the last turn that was drawn, before 0 for none
    bool m_halted{false};                      //!< whether work is ignored
    NodeServiceQueue m_queue;                  //!< waiting work
    Ptr<ExponentialRandomVariable> m_schedule; //!< draws the waits
};

} // namespace ns3

#endif /* NODE_CPU_H */
