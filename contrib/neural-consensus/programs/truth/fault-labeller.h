#ifndef FAULT_LABELLER_H
#define FAULT_LABELLER_H

#include "fault-history.h"
#include "fault-visibility.h"
#include "identifiability.h"
#include "truth-table.h"

#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace ns3::faults
{

/** One row of labels.csv without its key; all is empty or false where there is no label. */
struct FaultLabel
{
    const char* label{""};            //!< healthy, pre-failure, ...; empty: observer can't see
    std::string subtype;              //!< of the label, empty where it has none
    std::optional<Nanos> timeToCrash; //!< until the peer's next crash, while it is up
    bool predictable{false};          //!< that crash could be foreseen by the oracle
    bool identifiable{false};         //!< with what witnesses tell, its class could be told
    bool identifiableCore{false};     //!< by the peer's own messages alone
    bool identifiableVitals{false};   //!< also by what it tells of its resources
    bool identifiableV2{false};       //!< by the rules of the second version of the corpus
    bool grace{false};                //!< a change is too fresh to have shown
};

/**
 * The truth about a run: what every observer should say of every peer at every tick, from what was
 * broken. The rules are those of doc/design/labels.md.
 */
class FaultLabeller
{
  public:
    /**
     * @param log what was broken, complete; has to live as long as the labeller
     * @param options the cluster
     * @throws std::invalid_argument naming the option that is out of range
     */
    FaultLabeller(const FaultLog& log, const LabelOptions& options);
    FaultLabeller(const FaultLabeller&) = delete;
    FaultLabeller& operator=(const FaultLabeller&) = delete;

    /** @return the label of the pair at time t; both are servers, and different ones */
    FaultLabel At(Nanos t, uint32_t observer, uint32_t target) const;

    /** @return what is wrong now, whatever comes of it: slow or nothing; no other field is set */
    FaultLabel SlowAt(Nanos t, uint32_t observer, uint32_t target) const;

    const FaultHistory& History() const;
    const FaultVisibility& Visibility() const;

  private:
    bool IsPredictable(const DegradationRecord& degradation) const;
    bool LabelPartitioned(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const;
    bool LabelCrashed(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const;
    bool LabelByzantine(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const;
    bool LabelPreFailure(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const;
    bool LabelSlow(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const;

    FaultHistory m_history;
    FaultVisibility m_visibility;
    Identifiability m_identifiability;
    const LabelOptions& m_options;
    std::vector<bool> m_predictable; //!< by degradation
};

/** @return the columns of labels.csv (doc/reference/files.md); the labeller has to outlive them */
TruthColumns LabelColumns(const FaultLabeller& labels);

/**
 * Writes labels.csv, by time, observer and target.
 * @param out where to
 * @param labels the truth
 * @param rows which rows, in any order
 */
void WriteLabels(std::ostream& out, const FaultLabeller& labels, std::vector<LabelKey> rows);

} // namespace ns3::faults

#endif /* FAULT_LABELLER_H */
