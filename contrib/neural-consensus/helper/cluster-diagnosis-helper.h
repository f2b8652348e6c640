// SPDX-License-Identifier: MIT
#ifndef CLUSTER_DIAGNOSIS_HELPER_H
#define CLUSTER_DIAGNOSIS_HELPER_H

#include "ns3/cluster-diagnosis.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"

#include <string>

namespace ns3
{

/** Installs the live diagnosis of a cluster. It needs no folder of results. */
class ClusterDiagnosisHelper
{
  public:
    ClusterDiagnosisHelper();

    /** Sets an attribute of the diagnosis to be installed. */
    void SetAttribute(const std::string& name, const AttributeValue& value);

    /**
     * @param servers whose detectors diagnose the whole cluster, after these have been installed
     * @param detector the label of the one to diagnose by, such as "neural"; if empty, all that
     *        the servers have, the neural ones first
     * @return the diagnosis, which is aggregated to the first server
     * @throws std::invalid_argument if the servers lack heartbeats or that detector, are of
     *         several clusters, or have a diagnosis already
     */
    Ptr<ClusterDiagnosis> Install(const NodeContainer& servers,
                                  const std::string& detector = "") const;

  private:
    ObjectFactory m_factory; //!< makes the diagnosis
};

} // namespace ns3

#endif /* CLUSTER_DIAGNOSIS_HELPER_H */
