#ifndef ACTIVE_FAULT_H
#define ACTIVE_FAULT_H

#include "fault-site.h"
#include "fault-spec.h"
#include "model/environment/host/nanos.h"

#include "ns3/nstime.h"
#include "ns3/ptr.h"
#include "ns3/random-variable-stream.h"

#include <cstdint>
#include <functional>
#include <vector>

namespace ns3::faults
{

/** "For good", within the range of Time. */
constexpr Nanos FOR_GOOD = std::chrono::hours(24 * 36500);

/** What a fault is given to work with. */
struct FaultScene
{
    FaultSite& site;
    FaultSpec spec;
    std::size_t key{0};                //!< its index in the plan, under which it breaks things
    uint32_t node{0};                  //!< the server that it is at; 0 where it names links
    std::size_t record{0};             //!< its row in the log's faults, unless it is composite
    Ptr<UniformRandomVariable> random; //!< what this fault draws
    double timeCompression{1};         //!< of degradations
    std::function<void()> finish;      //!< for a fault that ends by itself: ends it now
    uint32_t voters{1};                //!< servers that vote, which may be fewer than the site has
};

/**
 * One fault at work, between its beginning and the end of the run: a crash that it causes may
 * outlast it. Each kind has a subclass.
 */
class ActiveFault
{
  public:
    explicit ActiveFault(const FaultScene& scene);
    virtual ~ActiveFault() = default;
    ActiveFault(const ActiveFault&) = delete;
    ActiveFault& operator=(const ActiveFault&) = delete;

    /** Breaks what it is to break. */
    virtual void Begin() = 0;

    /** Takes it back. */
    virtual void End() = 0;

    /** Another fault has taken a server down while this one lasts. */
    virtual void OnCrash(uint32_t node);

  protected:
    const FaultParameters& Parameters() const;
    /** @return the server that it is at */
    FaultHost& Host() const;

    /**
     * Writes down that the target is weak from now on, in a way that shows in packets.
     * @param subtype as SymptomSpan has it
     * @param delay mean added latency, 0 if it has none
     * @param loss share of packets lost
     * @return the row, to complete; valid until the next one
     */
    SymptomSpan& OpenSymptom(const char* subtype, Time delay, double loss);
    /** The same for each direction that the keys `cut` or `groups` name. */
    void OpenSymptomsOfLinks(const char* subtype, Time delay, double loss);
    /** Writes down that all of it is over. */
    void CloseSymptoms();

    /** Impairs the directions that the keys `cut` or `groups` name. */
    void ImpairLinks(const NetemParameters& netem) const;

    /** @return an exponential span of at least a nanosecond */
    Time DrawSpan(Nanos mean) const;

    FaultScene m_scene;

  private:
    std::vector<std::size_t> m_symptoms; //!< open rows in the log
};

} // namespace ns3::faults

#endif /* ACTIVE_FAULT_H */
