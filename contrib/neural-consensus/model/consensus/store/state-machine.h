// SPDX-License-Identifier: MIT
#ifndef STATE_MACHINE_H
#define STATE_MACHINE_H

#include <string>
#include <string_view>

namespace ns3::store
{

/**
 * State that a cluster replicates. Each server has an instance, and all instances get the same
 * commands in the same order. They must come to the same state and the same results, so they may
 * read no clock and draw no random numbers. Commands, results and snapshots are any bytes.
 */
class StateMachine
{
  public:
    virtual ~StateMachine() = default;

    /**
     * Carries out a committed command. A command that its proposer had to repeat comes only once.
     * After a restart, the commands since the last snapshot come again.
     * @return the result for the proposer; over UDP, one of over 65,000 bytes does not reach it
     */
    virtual std::string Apply(std::string_view command) = 0;

    /** @return all of the state */
    virtual std::string Snapshot() const = 0;

    /**
     * Replaces all of the state, when the server starts or has fallen far behind.
     * @param snapshot what Snapshot() returned, on this server or another one
     */
    virtual void Restore(std::string_view snapshot) = 0;
};

} // namespace ns3::store

#endif /* STATE_MACHINE_H */
