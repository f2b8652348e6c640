#ifndef FAULT_INJECTOR_HELPER_H
#define FAULT_INJECTOR_HELPER_H

#include "ns3/fault-injector.h"
#include "ns3/fault-plan.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Makes a FaultInjector that breaks a cluster as a plan says, with the lies of its protocol. */
class FaultInjectorHelper
{
  public:
    FaultInjectorHelper();

    /** Sets an attribute of ns3::FaultInjector. */
    void SetAttribute(const std::string& name, const AttributeValue& value);

    /**
     * @param kind of a fault
     * @param servers with what runs on them
     * @return whether they can have such a fault: not every lie has a meaning in each protocol, and
     *         not every network lets paths be cut
     */
    static bool Fits(faults::FaultKind kind, const NodeContainer& servers);

    /**
     * Schedules all faults of a plan. Call it before the run, once all that runs on the servers is
     * installed. A further call for the same servers adds its faults to the injector of the first.
     * @param servers nodes with IP addresses, which the plan numbers from 1
     * @param plan what to break
     * @param stream first random stream to use: 2 and one per fault; -1 leaves the choice to ns-3
     * @return the injector, which tells what was broken; it lives until the simulation is destroyed
     * @throws std::invalid_argument naming a fault that does not fit the servers or their network
     */
    Ptr<FaultInjector> Install(const NodeContainer& servers,
                               faults::FaultPlan plan = {},
                               int64_t stream = -1) const;

    /** The same for one fault in the words of a plan, such as `host-crash@20s+5s:node=leader`. */
    Ptr<FaultInjector> InstallFault(const NodeContainer& servers, const std::string& fault) const;

    /** @return the injector that was installed for just these servers, null if there is none */
    static Ptr<FaultInjector> InjectorOf(const NodeContainer& servers);

    /** An injector with the nodes that it was installed for. */
    using Installed = std::pair<NodeContainer, Ptr<FaultInjector>>;

    /** @return the injectors of routers, switches and other nodes that run no server */
    static std::vector<Installed> InjectorsOfRelays();

    /** @throws std::invalid_argument if a server has faults that InjectorOf() does not log */
    static void RequireOneLog(const NodeContainer& servers);

  private:
    ObjectFactory m_factory;
};

} // namespace ns3

#endif /* FAULT_INJECTOR_HELPER_H */
