#include "byzantine-registry.h"

#include "model/faults/active-fault.h"
#include "protocol-lies.h"

#include <algorithm>
#include <map>
#include <optional>
#include <random>
#include <stdexcept>
#include <utility>

namespace ns3::faults
{

namespace
{

struct Lie
{
    LieFactory make;
    bool fitsTendermint;
};

std::map<FaultKind, Lie>&
Lies()
{
    static std::map<FaultKind, Lie> lies;
    return lies;
}

/** A fault that puts a behaviour between a server and the wire. */
class ByzantineFault : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        ByzantineContext context;
        // Messages name servers by their ids, plans and the log by their places.
        context.members = m_scene.site.HostIds();
        context.self = context.members[m_scene.node - 1];
        FaultSpec spec = m_scene.spec;
        for (uint32_t& to : spec.parameters.to)
        {
            to = context.members[to - 1];
        }
        context.servers = m_scene.site.Size();
        context.elapsed = [start = FaultSite::Now()] { return FaultSite::Now() - start; };
        context.report = [&site = m_scene.site,
                          node = m_scene.node,
                          kind =
                              m_scene.spec.kind](uint32_t to, bool withheld, uint64_t magnitude) {
            const std::vector<uint32_t>& ids = site.HostIds();
            const uint32_t place = std::ranges::find(ids, to) - ids.begin() + 1;
            site.Log().deviations.push_back(
                {FaultSite::Now(), node, place, kind, withheld, magnitude});
        };
        context.server = Host().GetServer();
        m_scene.site.Log().faults.at(m_scene.record).isOfProtocol =
            NamesLie(context.server, spec.kind);
        context.uniform = [random = m_scene.random] { return random->GetValue(0, 1); };
        Host().Intercept(m_scene.key, MakeByzantine(spec, std::move(context)));
    }

    void End() override
    {
        Host().ClearIntercept(m_scene.key);
    }
};

} // namespace

LieRegistration::LieRegistration(FaultKind kind,
                                 Protocols protocols,
                                 LieFactory make,
                                 KindDescription (*describe)())
{
    Lies()[kind] = {make, protocols == Protocols::ALL};
    KindRegistration registration(describe);
}

KindDescription
DescribeLie(FaultKind kind, const std::string& name, const std::vector<FaultKey>& own)
{
    KindDescription lie;
    lie.kind = kind;
    lie.name = name;
    lie.truth.failureClass = "byzantine";
    lie.keys = {keys::NODE, keys::TO, keys::SHARE, keys::FROM, keys::UNTIL};
    lie.keys.insert(lie.keys.end(), own.begin(), own.end());
    lie.keys.insert(lie.keys.end(), {keys::SEED, keys::EXACT});
    lie.defaults.share = 1;
    lie.needsPeer = true;
    lie.make = &MakeFault<ByzantineFault>;
    return lie;
}

FaultKind
RegisterLie(const std::string& name, LieFactory make)
{
    if (!name.starts_with("byzantine-"))
    {
        throw std::invalid_argument("kind of fault \"" + name +
                                    "\": expected a name that begins with byzantine-");
    }
    const FaultKind kind = AddKind(DescribeLie({}, name, {}));
    Lies()[kind] = {make, true};
    return kind;
}

bool
FitsTendermint(FaultKind kind)
{
    const auto known = Lies().find(kind);
    return known != Lies().end() && known->second.fitsTendermint;
}

std::shared_ptr<ByzantineBehaviour>
MakeByzantine(const FaultSpec& fault, ByzantineContext context)
{
    const auto known = Lies().find(fault.kind);
    const bool isOfProtocol = NamesLie(context.server, fault.kind);
    if (known == Lies().end() && !isOfProtocol)
    {
        throw std::invalid_argument("byzantine behaviour of " + FaultKindName(fault.kind) +
                                    ": a byzantine kind was expected");
    }
    if (const std::optional<uint64_t> seed = fault.parameters.seed)
    {
        context.uniform = [engine = std::mt19937_64(*seed)]() mutable {
            return static_cast<double>(engine() >> 11) * 0x1p-53;
        };
    }
    return isOfProtocol ? MakeProtocolLie(fault, std::move(context))
                        : known->second.make(fault.parameters, std::move(context));
}

} // namespace ns3::faults
