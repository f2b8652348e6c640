#ifndef NEURAL_FAILURE_DETECTOR_HELPER_H
#define NEURAL_FAILURE_DETECTOR_HELPER_H

#include "ns3/neural-failure-detector.h"
#include "ns3/neural-inference-service.h"
#include "ns3/neural-observer.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"
#include "ns3/ptr.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class AttributeValue;

/**
 * Attaches the neural detector to nodes, and heartbeats if they have none. The observer and the
 * first detector of a node are aggregated to it, so that a path such as
 * `/NodeList/0/$ns3::NeuralFailureDetector/Suspicion` finds them. The inference service is shared
 * by all nodes of one Install().
 */
class NeuralFailureDetectorHelper
{
  public:
    NeuralFailureDetectorHelper();

    /**
     * @param profile how much the observers to be installed may see; without it they see what the
     *                first model needs, and CORE where there is none. What goes beyond CORE, peers
     *                tell each other: it has to be the same on all nodes.
     */
    void SetProfile(neural::Profile profile);

    /** Sets an attribute of the observers to be installed. */
    void SetObserverAttribute(const std::string& name, const AttributeValue& value);
    /** Sets an attribute of the detectors to be installed. */
    void SetDetectorAttribute(const std::string& name, const AttributeValue& value);
    /** Sets an attribute of the inference service to be installed. */
    void SetServiceAttribute(const std::string& name, const AttributeValue& value);

    /**
     * Attaches observers alone: observations without a model. A node that has one keeps it.
     * @param nodes servers, before the start
     * @param features false where observers are only there to send the heartbeats of their profile
     */
    std::vector<Ptr<NeuralObserver>> InstallObservers(const NodeContainer& nodes,
                                                      bool features = true) const;

    /**
     * Attaches observers and detectors.
     * @param nodes as above
     * @param modelPath a model file; empty for the shipped model of the profile
     * @param device "cpu" or "cuda"
     * @throws std::runtime_error in one line where the model cannot be loaded
     * @throws std::invalid_argument where it sees more than the observers
     */
    std::vector<Ptr<NeuralFailureDetector>> Install(const NodeContainer& nodes,
                                                    const std::string& modelPath = "",
                                                    const std::string& device = "cpu") const;

    /** As above, with a model that is there already. */
    std::vector<Ptr<NeuralFailureDetector>> Install(
        const NodeContainer& nodes,
        std::unique_ptr<neural::PeerScorer> scorer) const;

    /** @return the detectors of a node, in the order of their installation */
    static std::vector<Ptr<NeuralFailureDetector>> DetectorsOf(Ptr<Node> node);

  private:
    std::vector<Ptr<NeuralFailureDetector>> Install(const NodeContainer& nodes,
                                                    std::unique_ptr<neural::PeerScorer> scorer,
                                                    const std::string& forecast) const;
    Ptr<NeuralObserver> AttachObserver(Ptr<Node> node,
                                       neural::Profile profile,
                                       bool features) const;

    std::optional<neural::Profile> m_profile; //!< of observers
    ObjectFactory m_observerFactory;          //!< makes observers
    ObjectFactory m_detectorFactory;          //!< makes detectors
    ObjectFactory m_serviceFactory;           //!< makes the service
};

} // namespace ns3

#endif /* NEURAL_FAILURE_DETECTOR_HELPER_H */
