#include "election-policy.h"

#include "model/codec/name-registry.h"
#include "raft-core.h"

#include <tuple>
#include <utility>

namespace ns3::raft
{

namespace
{

/** What is thought of a server, as a reason to do something about it. */
struct Reasons
{
    const char* toReplace;
    const char* toAvoid;
};

const Reasons&
ReasonsOf(Health health)
{
    static const Reasons reasons[] = {
        {"the leader is healthy", "the server is healthy"},
        {"the leader is about to fail", "the server is about to fail"},
        {"the leader is silent", "the server is silent"},
        {"the leader lies", "the server lies"},
        {"the leader is cut off", "the server is cut off"},
        {"the leader is slow", "the server is slow"}};
    return reasons[static_cast<std::size_t>(health)];
}

using Registry = codec::NameRegistry<ElectionPolicyFactory>;

Registry&
AllPolicies()
{
    static Registry known = [] {
        Registry own("election policy");
        own.Add("successors", &MakeHealthPolicy<SuccessorPolicy>);
        own.Add("random", &MakeHealthPolicy<HealthPolicy>);
        own.Add("rank", &MakeHealthPolicy<RankPolicy>);
        return own;
    }();
    return known;
}

} // namespace

double
ElectionPolicy::PlaceInRange(const RaftCore& /* core */, double random) const
{
    return random; // as in section 5.2
}

bool
ElectionPolicy::NamesSuccessors() const
{
    return false;
}

const char*
ElectionPolicy::WhyTransfer(TransferCause cause) const
{
    if (cause == TransferCause::SLOWNESS)
    {
        return WhyReplace(Health::SLOW);
    }
    return WhyReplace(Health::PRE_FAILURE) ? "the leader expects a pause or a failure" : nullptr;
}

HealthPolicy::HealthPolicy(std::set<Health> replace, std::set<Health> avoid)
    : m_replace(std::move(replace)),
      m_avoid(std::move(avoid))
{
}

std::set<Health>
HealthPolicy::Replaced()
{
    return {Health::PRE_FAILURE, Health::CRASHED, Health::PARTITIONED, Health::SLOW};
}

std::set<Health>
HealthPolicy::Avoided()
{
    return {Health::PRE_FAILURE, Health::PARTITIONED, Health::SLOW};
}

const char*
HealthPolicy::WhyReplace(Health leader) const
{
    return m_replace.contains(leader) ? ReasonsOf(leader).toReplace : nullptr;
}

const char*
HealthPolicy::WhyAvoid(Health server) const
{
    return m_avoid.contains(server) ? ReasonsOf(server).toAvoid : nullptr;
}

double
RankPolicy::PlaceInRange(const RaftCore& core, double random) const
{
    const ServerId self = core.GetId();
    const auto standing = [&](ServerId id) {
        return std::make_tuple(id == self && core.IsBehind(),
                               WhyAvoid(core.HealthOf(id)) != nullptr,
                               id);
    };
    // This server has a place of its own even where it has no vote.
    int64_t places = 1;
    int64_t before = 0;
    for (const ServerId id : core.GetMembership().voters)
    {
        places += id != self ? 1 : 0;
        before += id != core.GetLeader() && standing(id) < standing(self) ? 1 : 0;
    }
    return (static_cast<double>(before) + random) / static_cast<double>(places);
}

bool
SuccessorPolicy::NamesSuccessors() const
{
    return true;
}

void
RegisterElectionPolicy(const std::string& name, ElectionPolicyFactory make)
{
    AllPolicies().Add(name, std::move(make));
}

const std::vector<std::string>&
ElectionPolicyNames()
{
    return AllPolicies().Names();
}

std::shared_ptr<const ElectionPolicy>
MakeElectionPolicy(const std::string& name, std::set<Health> replace, std::set<Health> avoid)
{
    return AllPolicies().Find(name)(std::move(replace), std::move(avoid));
}

} // namespace ns3::raft
