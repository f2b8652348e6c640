#ifndef NEURAL_FAILURE_DETECTOR_HELPER_H
#define NEURAL_FAILURE_DETECTOR_HELPER_H

#include "ns3/failure-detector.h"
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

namespace neural
{
struct DetectorChoice;
}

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
     * @param profile how much observers see and trace. What goes beyond CORE, peers tell each
     *        other, so it has to be the same on all nodes. Without a profile, observers grow to
     * what any installed model needs. They then trace the features of CORE, or those of the model
     * file or scorer that they were installed with.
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
     * @param model what --detector takes for these detectors (doc/reference/options.md): "neural",
     * "lstm" for the LSTM autoencoder in LibTorch, or "alert-rules" for the baseline without a
     * network. Each may have keys, as in "neural:mistakes=1,classes=0" or "lstm:model=FILE", and
     *        commas join several detectors. Empty means "neural". Any other text is a model file or
     *        a Python file (doc/how-to/own-model.md), and so is a file with one of these names.
     *        Pretrained models are those of the profile, which is VITALS unless one was named or
     *        the nodes watch others than themselves.
     * @param device "cpu" or "cuda"
     * @return a detector for each node; of several, those of the first name come first
     * @throws std::runtime_error in one line where the model cannot be loaded
     * @throws std::invalid_argument for a bad key, or where it sees more than the profile that was
     * named
     */
    std::vector<Ptr<NeuralFailureDetector>> Install(const NodeContainer& nodes,
                                                    const std::string& model = "",
                                                    const std::string& device = "cpu") const;

    /** As above, for one detector whose name and keys are already apart. */
    std::vector<Ptr<NeuralFailureDetector>> InstallDetector(
        const NodeContainer& nodes,
        const detection::DetectorSpec& spec,
        const std::string& device = "cpu") const;

    /** As above, for one detector that neural::ReadDetectorChoice() has parsed. */
    std::vector<Ptr<NeuralFailureDetector>> InstallChoice(const NodeContainer& nodes,
                                                          const neural::DetectorChoice& choice,
                                                          const std::string& device) const;

    /** As above, with a model of one's own that decides on suspicions: see neural::BatchScorer. */
    std::vector<Ptr<NeuralFailureDetector>> Install(
        const NodeContainer& nodes,
        std::unique_ptr<neural::PeerScorer> scorer) const;

    /** @return the detectors of a node, in the order of their installation */
    static std::vector<Ptr<NeuralFailureDetector>> DetectorsOf(Ptr<Node> node);

  private:
    std::vector<Ptr<NeuralFailureDetector>> AttachDetectors(
        const NodeContainer& nodes,
        const neural::DetectorChoice& choice,
        std::unique_ptr<neural::PeerScorer> scorer) const;
    neural::Profile DefaultProfile(const NodeContainer& nodes) const;
    Ptr<NeuralObserver> AttachObserver(Ptr<Node> node, neural::Profile traced, bool features) const;

    std::optional<neural::Profile> m_profile; //!< that the user has named
    ObjectFactory m_observerFactory;          //!< makes observers
    ObjectFactory m_detectorFactory;          //!< makes detectors
    ObjectFactory m_serviceFactory;           //!< makes the service
};

} // namespace ns3

#endif /* NEURAL_FAILURE_DETECTOR_HELPER_H */
