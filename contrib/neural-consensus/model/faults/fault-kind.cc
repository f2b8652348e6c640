#include "fault-kind.h"

#include "fault-log.h"
#include "model/codec/format.h"
#include "model/codec/name-registry.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::faults
{

namespace
{

using Describer = KindDescription (*)();

std::vector<Describer>&
Describers()
{
    static std::vector<Describer> describers;
    return describers;
}

/** @return all kinds, in the order of FaultKind, whatever the order in which files were linked */
std::vector<KindDescription>
DescribeAll()
{
    std::vector<KindDescription> kinds;
    for (const Describer describe : Describers())
    {
        kinds.push_back(describe());
    }
    std::ranges::sort(kinds, [](const auto& a, const auto& b) { return a.kind < b.kind; });
    for (std::size_t i = 0; i < std::max(kinds.size(), FAULT_KIND_COUNT); ++i)
    {
        if (i >= kinds.size() || kinds[i].kind != static_cast<FaultKind>(i))
        {
            throw std::logic_error(Format("fault kind {} is described more or less than once", i));
        }
    }
    return kinds;
}

using Kinds = codec::NameRegistry<KindDescription>;

/** @return those of FaultKind, then those of the program that runs */
Kinds&
AllKinds()
{
    static Kinds known = [] {
        Kinds own("kind of fault");
        for (const KindDescription& kind : DescribeAll())
        {
            own.Add(kind.name, kind);
        }
        return own;
    }();
    return known;
}

} // namespace

KindRegistration::KindRegistration(KindDescription (*describe)())
{
    Describers().push_back(describe);
}

const KindDescription&
Describe(FaultKind kind)
{
    return AllKinds().At(static_cast<std::size_t>(kind));
}

FaultTruth
TruthOf(const FaultRecord& fault)
{
    const KindDescription& kind = Describe(fault.kind);
    return kind.truthOf != nullptr ? kind.truthOf(fault) : kind.truth;
}

FaultKind
AddKind(KindDescription description)
{
    description.kind = static_cast<FaultKind>(FaultKindNames().size());
    AllKinds().Add(description.name, description);
    return description.kind;
}

const std::vector<FaultKey>&
KeysOf(FaultKind kind)
{
    return Describe(kind).keys;
}

const std::vector<std::string>&
FaultKindNames()
{
    return AllKinds().Names();
}

const std::string&
FaultKindName(FaultKind kind)
{
    return FaultKindNames().at(static_cast<std::size_t>(kind));
}

bool
IsComposite(FaultKind kind)
{
    return Describe(kind).isComposite;
}

bool
IsByzantine(FaultKind kind)
{
    return FaultKindName(kind).starts_with("byzantine-");
}

FaultParameters
DefaultParameters(FaultKind kind)
{
    return Describe(kind).defaults;
}

} // namespace ns3::faults
