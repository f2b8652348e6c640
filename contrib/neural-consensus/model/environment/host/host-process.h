#ifndef HOST_PROCESS_H
#define HOST_PROCESS_H

#include "message-interceptor.h"

#include "ns3/application.h"
#include "ns3/node.h"
#include "ns3/traced-callback.h"

#include <memory>
#include <vector>

namespace ns3
{

/**
 * A program on a host that can die and be started again: all that a fault needs to know of it.
 *
 * Traces: Stopped.
 */
class HostProcess : public Application
{
  public:
    static TypeId GetTypeId();

    /** Dies at once: what is not on stable storage is lost, its sockets close. */
    virtual void Crash() = 0;

    /** Starts it again; nothing if it runs, never started, was stopped, or its processor halts. */
    virtual void Restart() = 0;

    /** Ends it for good, as its stop time does: it dies, and no fault's end starts it again. */
    void Stop();

    /** @param other process, with which this one starts unless it has a StartTime of its own */
    void StartWith(Ptr<const HostProcess> other);

    /** @return whether it has ended for good */
    bool IsStopped() const;

    /** TracedCallback signature of Stopped. */
    typedef void (*StoppedCallback)();

    /** @return whether it runs */
    virtual bool IsUp() const = 0;

    /**
     * @param interceptors stand between it and the wire from now on, the first nearest to it; it
     *        asks those that speak its protocol, and by default none
     */
    virtual void SetInterceptors(
        const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors);

  protected:
    void DoInitialize() override;
    void StopApplication() override;

  private:
    const HostProcess* m_startsWith{nullptr}; //!< kept by the node
    bool m_stopped{false};
    TracedCallback<> m_stoppedTrace;
};

/** @return the first application of a type on a node, null if there is none */
template <typename T>
Ptr<T>
FindApplication(Ptr<Node> node)
{
    for (uint32_t i = 0; i < node->GetNApplications(); ++i)
    {
        if (Ptr<T> application = DynamicCast<T>(node->GetApplication(i)))
        {
            return application;
        }
    }
    return nullptr;
}

} // namespace ns3

#endif /* HOST_PROCESS_H */
