#ifndef IDENTIFIABILITY_H
#define IDENTIFIABILITY_H

#include "fault-visibility.h"

#include <string_view>

namespace ns3::faults
{

/** Whose class could be told with how much to go by; one flag for each profile of detectors. */
struct Identifiable
{
    bool core{false};    //!< by the peer's own messages alone
    bool witness{false}; //!< also by what others tell
    bool vitals{false};  //!< also by what it tells of its resources
};

/**
 * What could be told of a fault with how much to go by (doc/design/labels.md, "Identifiable"). Of
 * classes that look alike the one that is more frequent by itself is asked for, the others are not.
 */
class Identifiability
{
  public:
    /** Both have to live as long as this. */
    Identifiability(const FaultHistory& history, const FaultVisibility& visibility);

    /**
     * @param t when
     * @param observer who judges
     * @param target whom
     * @param label the class
     * @param subtype of it
     * @param shows whether it shows at all, witnesses included
     */
    Identifiable Judge(Nanos t,
                       uint32_t observer,
                       uint32_t target,
                       std::string_view label,
                       std::string_view subtype,
                       bool shows) const;

  private:
    /** What an observer goes by; the profiles of the neural detector. */
    enum class Profile : uint8_t
    {
        CORE,
        WITNESS,
        VITALS
    };

    bool IsByzantineSeen(Nanos t, uint32_t observer, uint32_t target, Profile profile) const;
    bool IsTroubleSeen(Nanos t,
                       uint32_t observer,
                       uint32_t target,
                       bool fatal,
                       Profile profile) const;
    bool Shows(Nanos t, const SymptomSpan& symptom, Profile profile) const;
    bool HadSymptom(Nanos t, const DegradationRecord& degradation) const;
    bool IsBriefCut(Nanos t, uint32_t observer, uint32_t target) const;
    bool IsObserverWeak(Nanos t, uint32_t observer, uint32_t target) const;

    const FaultHistory& m_history;
    const FaultVisibility& m_visibility;
    const FaultLog& m_log;
    const LabelOptions& m_options;
};

} // namespace ns3::faults

#endif /* IDENTIFIABILITY_H */
