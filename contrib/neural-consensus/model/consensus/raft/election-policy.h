#ifndef ELECTION_POLICY_H
#define ELECTION_POLICY_H

#include "raft-types.h"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3::raft
{

class RaftCore;

/**
 * What a server makes of the health of others and of its own: questions that the core asks.
 * Derive from it for a policy of your own. Answers can cost time but never safety, and no progress
 * for good: promises, quorums, pre-votes and the hard election timeout stay with the core
 * (doc/reference/raft.md, "Acting on a detector").
 *
 * A policy is shared by servers and has no state; reasons are literal sentences.
 */
class ElectionPolicy
{
  public:
    virtual ~ElectionPolicy() = default;

    /**
     * @param leader what is thought of the leader
     * @return why another server should lead, null if it may go on
     */
    virtual const char* WhyReplace(Health leader) const = 0;

    /**
     * @param server what is thought of a server that does not lead
     * @return why it had better not, null if it may
     */
    virtual const char* WhyAvoid(Health server) const = 0;

    /**
     * When this server stands, once a leader is suspected or silent for the minimum timeout.
     * @param core this server
     * @param random uniform in [0, 1)
     * @return 0 for at once to 1 for after the whole range of the election timeout
     */
    virtual double PlaceInRange(const RaftCore& core, double random) const;

    /** @return whether leaders publish an order of successors, which replaces PlaceInRange() */
    virtual bool NamesSuccessors() const;

    /** @return why a leader follows an advice to transfer; null if WhyReplace() keeps such a one */
    const char* WhyTransfer(TransferCause cause) const;
};

/** Replaces and avoids servers by what is thought of them; who stands first is left to chance. */
class HealthPolicy : public ElectionPolicy
{
  public:
    /**
     * @param replace leaders of which this is thought are replaced
     * @param avoid servers of which this is thought had better not lead
     */
    explicit HealthPolicy(std::set<Health> replace = Replaced(),
                          std::set<Health> avoid = Avoided());

    /** @return what leaders are replaced for by default: all but lies */
    static std::set<Health> Replaced();
    /** @return what others are avoided for by default: all but lies, and silence that has ended */
    static std::set<Health> Avoided();

    const char* WhyReplace(Health leader) const override;
    const char* WhyAvoid(Health server) const override;

  private:
    std::set<Health> m_replace;
    std::set<Health> m_avoid;
};

/**
 * As HealthPolicy, but servers stand in turn: the healthy before the others, then by id, and last
 * whose log lacks what is committed. Each has a share of the range to itself, so that votes are
 * rarely split (after Zhang and Jacobsen, "ESCAPE", ICDCS 2022, where the leader hands out ranks).
 */
class RankPolicy : public HealthPolicy
{
  public:
    using HealthPolicy::HealthPolicy;

    double PlaceInRange(const RaftCore& core, double random) const override;
};

/**
 * As HealthPolicy, but the leader publishes the order in which the others become candidates, so the
 * first one need not wait (compare ESCAPE, and the preferred successors of Kafka's KRaft).
 */
class SuccessorPolicy : public HealthPolicy
{
  public:
    using HealthPolicy::HealthPolicy;

    bool NamesSuccessors() const override;
};

/** Makes a policy. The parameters are HealthPolicy's. */
using ElectionPolicyFactory =
    std::function<std::shared_ptr<const ElectionPolicy>(std::set<Health> replace,
                                                        std::set<Health> avoid)>;

/** An ElectionPolicyFactory for a subclass of HealthPolicy with its constructor. */
template <typename Policy>
std::shared_ptr<const ElectionPolicy>
MakeHealthPolicy(std::set<Health> replace, std::set<Health> avoid)
{
    return std::make_shared<Policy>(std::move(replace), std::move(avoid));
}

/**
 * Makes a policy of one's own known, so that `--act-on=DETECTOR:delay=NAME` uses it. Call it in
 * main(), before anything else.
 *
 * @param name letters, digits, - and _; no other policy's
 * @param make makes it
 * @throws std::invalid_argument where the name is none, or taken
 */
void RegisterElectionPolicy(const std::string& name, ElectionPolicyFactory make);

/** Likewise, for a subclass of HealthPolicy with its constructor. */
template <typename Policy>
void
RegisterElectionPolicy(const std::string& name)
{
    RegisterElectionPolicy(name, &MakeHealthPolicy<Policy>);
}

/** @return the names of policies: successors, random, rank, then registered ones */
const std::vector<std::string>& ElectionPolicyNames();

/**
 * @param name one of ElectionPolicyNames()
 * @param replace as for HealthPolicy
 * @param avoid as for HealthPolicy
 * @throws std::invalid_argument where there is none of the name
 */
std::shared_ptr<const ElectionPolicy> MakeElectionPolicy(const std::string& name,
                                                         std::set<Health> replace,
                                                         std::set<Health> avoid);

} // namespace ns3::raft

#endif /* ELECTION_POLICY_H */
