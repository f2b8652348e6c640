#ifndef NEURAL_FAILURE_DETECTOR_HELPER_H
#define NEURAL_FAILURE_DETECTOR_HELPER_H

#include "ns3/neural-failure-detector.h"
#include "ns3/neural-inference-service.h"
#include "ns3/neural-observer.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"
#include "ns3/peer-scorer.h"
#include "ns3/ptr.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class AttributeValue;

struct DetectorRequest;

/**
 * Attaches the neural detector to nodes, and heartbeats if they have none. The observer and the
 * first detector of a node are aggregated to it, so that a path such as
 * `/NodeList/0/$ns3::NeuralFailureDetector/Suspicion` finds them. The inference service is shared
 * by all nodes of one Install().
 *
 * The nodes may be only some servers of a cluster. They still watch all of them, so the others also
 * get heartbeats, and observers that tell what the profile needs.
 */
class NeuralFailureDetectorHelper
{
  public:
    NeuralFailureDetectorHelper();

    /**
     * @param profile how much the observers of this helper see and record, which also chooses the
     *        pretrained model. Without one, they see what the installed models need.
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
     * @param detectors what --detector takes (doc/reference/options.md), such as "lstm" or
     *        "neural:false-positives=1,phi-gaussian". Empty means "neural". The name of a model
     *        file or a Python file (doc/how-to/own-model.md) stands for "neural:model=FILE". SWIM
     *        is a protocol of the whole group, and so runs on all servers of the cluster.
     * @param device "cpu" or "cuda"
     * @return the neural detectors, one for each node; of several, those of the first name first
     * @throws std::runtime_error in one line where a model cannot be loaded
     * @throws std::invalid_argument for a bad name or key, or where a model sees more than the
     *         profile that was named
     */
    std::vector<Ptr<NeuralFailureDetector>> Install(const NodeContainer& nodes,
                                                    const std::string& detectors = "",
                                                    const std::string& device = "cpu") const;

    /** As above, for detectors that AddDetector() of detector-request.h has read. */
    std::vector<Ptr<NeuralFailureDetector>> InstallRequests(
        const NodeContainer& nodes,
        const std::vector<DetectorRequest>& requests,
        const std::string& device) const;

    /** As above, with a model of one's own: see neural::BatchScorer. */
    std::vector<Ptr<NeuralFailureDetector>> Install(
        const NodeContainer& nodes,
        std::unique_ptr<neural::PeerScorer> scorer) const;

    /** @return the detectors of a node, in the order of their installation */
    static std::vector<Ptr<NeuralFailureDetector>> DetectorsOf(Ptr<Node> node);

  private:
    neural::DetectorContext Context() const;
    std::unique_ptr<neural::PeerScorer> LoadClassifier(const neural::ResolvedDetector& resolved,
                                                       const std::string& device) const;
    std::vector<Ptr<NeuralFailureDetector>> AttachDetectors(
        const NodeContainer& nodes,
        neural::ResolvedDetector resolved,
        std::unique_ptr<neural::PeerScorer> scorer) const;
    std::vector<Ptr<NeuralObserver>> AttachObservers(const NodeContainer& nodes,
                                                     neural::Profile profile) const;
    Ptr<NeuralObserver> AttachObserver(Ptr<Node> node, neural::Profile profile) const;

    std::optional<neural::Profile> m_profile; //!< that the user has named
    ObjectFactory m_observerFactory;          //!< makes observers
    ObjectFactory m_detectorFactory;          //!< makes detectors
    ObjectFactory m_serviceFactory;           //!< makes the service
};

} // namespace ns3

#endif /* NEURAL_FAILURE_DETECTOR_HELPER_H */
