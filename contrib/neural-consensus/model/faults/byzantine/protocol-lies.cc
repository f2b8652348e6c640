// SPDX-License-Identifier: MIT
#include "protocol-lies.h"

#include "byzantine-registry.h"
#include "model/consensus/server/protocol-interceptor.h"

#include "ns3/protocol-application.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

namespace ns3::faults
{

namespace
{

constexpr std::string_view LIE_PREFIX = "byzantine-";

std::set<FaultKind>&
KindsOfProtocols()
{
    static std::set<FaultKind> kinds;
    return kinds;
}

/** Decides when and to whom a protocol lies, and logs that. The protocol makes up the lie. */
class ProtocolLie : public ByzantineBehaviour, public ProtocolInterceptor
{
  public:
    ProtocolLie(const FaultSpec& fault, ByzantineContext context)
        : ByzantineBehaviour(fault.parameters,
                             std::move(context),
                             fault.kind == FaultKind::BYZANTINE_EQUIVOCATING ? Aim::HALF
                                                                             : Aim::ALL),
          m_name(FaultKindName(fault.kind).substr(LIE_PREFIX.size()))
    {
    }

    bool IsLying(std::string_view lie, uint32_t to) override
    {
        if (lie != m_name)
        {
            return false;
        }
        std::vector<uint32_t> victims;
        for (const uint32_t peer : GetContext().members)
        {
            if (peer != GetContext().self && IsTarget(peer) && (to == 0 || to == peer))
            {
                victims.push_back(peer);
            }
        }
        if (victims.empty() || !IsDue(victims.front()))
        {
            return false;
        }
        for (const uint32_t victim : victims)
        {
            Report(victim, false, BEYOND_NOISE);
        }
        return true;
    }

  protected:
    bool DeviateMessage(raft::Message& /* message */) override
    {
        return true;
    }

    bool DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */) override
    {
        return true;
    }

  private:
    std::string m_name;
};

} // namespace

void
AddProtocolLie(const std::string& name)
{
    KindDescription lie = DescribeLie({}, std::string(LIE_PREFIX) + name, {});
    lie.weight = 2;
    if (!std::ranges::contains(FaultKindNames(), lie.name))
    {
        KindsOfProtocols().insert(AddKind(lie));
    }
}

bool
IsProtocolLie(FaultKind kind)
{
    return KindsOfProtocols().contains(kind);
}

bool
NamesLie(Ptr<ConsensusServer> server, FaultKind kind)
{
    const auto plugin = DynamicCast<ProtocolApplication>(server);
    return plugin && IsByzantine(kind) &&
           plugin->GetProperties().lies.contains(FaultKindName(kind).substr(LIE_PREFIX.size()));
}

std::shared_ptr<ByzantineBehaviour>
MakeProtocolLie(const FaultSpec& fault, ByzantineContext context)
{
    return std::make_shared<ProtocolLie>(fault, std::move(context));
}

} // namespace ns3::faults
