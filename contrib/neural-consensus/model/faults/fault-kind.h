#ifndef FAULT_KIND_H
#define FAULT_KIND_H

#include "fault-keys.h"
#include "fault-spec.h"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ns3::faults
{

class ActiveFault;
class FaultDraw;
struct FaultRecord;
struct FaultScene;

/** What a detector should report about a fault. Each name is empty where there is none. */
struct FaultTruth
{
    std::string_view failureClass;
    std::string_view cause; //!< of slowness: processor, memory, disk or link
};

/**
 * All that is particular to one kind of fault. A kind is a value of FaultKind and a file that
 * describes it: in kinds/, or for lies in model/faults/byzantine. Plans and the injector know no
 * kind by its name.
 */
struct KindDescription
{
    FaultKind kind{};
    std::string name;           //!< in plans and files
    FaultTruth truth;           //!< of all faults of the kind, unless it has truthOf
    std::vector<FaultKey> keys; //!< that a plan may give, in the order in which they are written
    FaultParameters defaults;   //!< where a plan gives none

    double weight{0};    //!< default frequency in random plans, relative to the others
    bool isMild{false};  //!< a server with it still runs, answers and is believed
    bool isBrief{false}; //!< random plans let it last as long as a crash, not as other trouble
    bool isUnreachable{false}; //!< suspecting the target is right as long as it lasts
    bool cutsLinks{false};     //!< its record lists the links between its target and all others
    bool isComposite{false};   //!< it chooses its servers, and each of its crashes has a record
    bool needsPeer{false};     //!< it means nothing to a single server

    /** Draws how bad a fault with a server and defaults is; null where there is nothing to draw. */
    void (*draw)(const FaultDraw& draw, FaultSpec& fault){nullptr};

    /**
     * Finds keys that contradict each other; null where none can.
     * @param given the names of the keys that a plan gives
     * @return what was expected, or null
     */
    const char* (*contradiction)(const FaultSpec& fault,
                                 const std::set<std::string>& given){nullptr};

    /** Says when a fault that ends by itself is over at the latest; null: after its duration. */
    std::optional<Nanos> (*latestEnd)(const FaultSpec& fault){nullptr};

    /** For a kind whose faults differ in their class or cause. */
    FaultTruth (*truthOf)(const FaultRecord& fault){nullptr};

    /** Makes the fault, which is then told to begin. */
    std::unique_ptr<ActiveFault> (*make)(const FaultScene& scene){nullptr};
};

/** @return the description of a kind */
const KindDescription& Describe(FaultKind kind);

FaultTruth TruthOf(const FaultRecord& fault);

/**
 * Makes a kind known when the library is loaded, as NS_OBJECT_ENSURE_REGISTERED does for types. Its
 * description is asked for later, so that it may use any constant.
 */
class KindRegistration
{
  public:
    explicit KindRegistration(KindDescription (*describe)());
};

/**
 * Makes a further kind known while a program runs. Random plans have it only if it has a weight.
 * @param description all but `kind`, which it is given here
 * @throws std::invalid_argument where the name is taken
 */
FaultKind AddKind(KindDescription description);

/** For KindDescription::make: makes a fault of a class whose constructor takes a scene. */
template <typename Fault>
std::unique_ptr<ActiveFault>
MakeFault(const FaultScene& scene)
{
    return std::make_unique<Fault>(scene);
}

} // namespace ns3::faults

#endif /* FAULT_KIND_H */
