#ifndef TENDERMINT_HELPER_H
#define TENDERMINT_HELPER_H

#include "ns3/application-container.h"
#include "ns3/attribute.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Installs Tendermint validators on any nodes that have IP addresses. Their clients are those of
 * RaftHelper::InstallClients().
 */
class TendermintHelper
{
  public:
    TendermintHelper();

    /**
     * Sets an attribute of the validators to be installed.
     * @param name attribute of TendermintApplication
     * @param value its value
     */
    void SetAttribute(const std::string& name, const AttributeValue& value);

    /** @param powers of the validators, in the order of their hosts; 1 each where there are none */
    void SetPowers(std::vector<uint64_t> powers);

    /**
     * Makes one network of all hosts.
     * @param hosts the validators' hosts
     * @return the validators, in the order of the hosts
     */
    ApplicationContainer Install(const NodeContainer& hosts) const;

    /**
     * Fixes the random streams of validators, processors and disks.
     * @param validators what Install() returned
     * @param stream first stream number
     * @return number of streams used
     */
    static int64_t AssignStreams(const ApplicationContainer& validators, int64_t stream);

  private:
    ObjectFactory m_factory;
    std::vector<uint64_t> m_powers;
};

} // namespace ns3

#endif /* TENDERMINT_HELPER_H */
