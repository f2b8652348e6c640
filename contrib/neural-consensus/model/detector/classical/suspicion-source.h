#ifndef SUSPICION_SOURCE_H
#define SUSPICION_SOURCE_H

#include "failure-class.h"
#include "suspicion-reason.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3::detection
{

/** What a detector thinks of a peer. */
struct Opinion
{
    bool suspected{false};
    double level{0};                          //!< on the detector's own scale
    std::optional<FailureClass> failureClass; //!< nothing from a detector that names none
    std::chrono::nanoseconds since{};         //!< own clock when it last began or ceased to suspect
    //! Whether a slow or soon failing peer would be a clearly worse leader than the others; only
    //! then is its class worth acting on
    bool standsOut{true};
    //! Whether it leads and is silent, and waiting on is expected to cost more than an election.
    //! That is no suspicion. Only an ElectionAdviser says so.
    bool overdue{false};
    //! A round trip with a write in this cluster, if candidates should hurry; otherwise 0
    std::chrono::nanoseconds round{};
    Reason reason{Reason::NONE}; //!< why a neural detector has begun to suspect
};

/**
 * The face that all failure detectors have in common, for whoever acts on them or writes them down:
 * one for each detector on each observer.
 */
class SuspicionSource
{
  public:
    /**
     * Called at each change of mind about a peer, with what the detector thinks now: suspicion or
     * trust, for SWIM also that a suspect is dead, another class where the detector names any,
     * and that a peer is overdue or no longer.
     */
    using Listener = std::function<void(uint32_t peer, const Opinion& opinion)>;

    virtual ~SuspicionSource() = default;

    /** @return the detector's name in options and files */
    const std::string& Label() const
    {
        return m_label;
    }

    /** @return what it thinks of a peer now; trust in a peer that it does not watch */
    virtual Opinion OpinionOf(uint32_t peer) const = 0;

    /** @param listener called at every change from now on, in the order of Listen() */
    void Listen(Listener listener)
    {
        m_listeners.push_back(std::move(listener));
    }

  protected:
    explicit SuspicionSource(std::string label)
        : m_label(std::move(label))
    {
    }

    SuspicionSource(const SuspicionSource&) = default;
    SuspicionSource& operator=(const SuspicionSource&) = default;

    /** Tells everybody who listens. */
    void Announce(uint32_t peer, const Opinion& opinion) const
    {
        for (const Listener& listener : m_listeners)
        {
            listener(peer, opinion);
        }
    }

    std::string m_label; //!< Label()

  private:
    std::vector<Listener> m_listeners;
};

} // namespace ns3::detection

#endif /* SUSPICION_SOURCE_H */
