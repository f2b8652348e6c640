// SPDX-License-Identifier: MIT
#include "attribute-watch.h"

#include "model/codec/format.h"

#include "ns3/boolean.h"
#include "ns3/object.h"
#include "ns3/pointer.h"
#include "ns3/simulator-impl.h"
#include "ns3/simulator.h"
#include "ns3/string.h"

#include <algorithm>
#include <fnmatch.h>
#include <iostream>
#include <set>
#include <sstream>
#include <utility>

namespace ns3
{

namespace
{

constexpr int MOST_CHECKED_OBJECTS = 1000;

struct Remedy
{
    const char* pattern; //!< of TYPE::ATTRIBUTE
    const char* advice;
    const char* sign{""}; //!< a type whose objects show that the run follows the advice already
};

/** The first that matches counts. */
using Remedies = std::initializer_list<Remedy>;

const Remedies OPTIONS_FOR_VALUES{
    {"*::GilbertElliottErrorModel::*", "use --burst-loss or --error-model"},
    {"*ErrorModel*", "use --error-model"},
    {"*Channel::Delay", "use --link-delay, or a file as --topology"},
    {"*::DataRate", "use --link-rate"},
    {"*::BackgroundTraffic::*", "use --background-load"},
    {"*::NeuralObserver::HeartbeatInterval", "use --ns3::HeartbeatMonitor::Interval"}};

const Remedies OPTIONS_FOR_TYPES{
    {"*::Tcp*", "it needs --transport=tcp", "ns3::TcpSocketBase"},
    {"*::Neural*", "it needs --detector=neural", "ns3::NeuralFailureDetector"},
    {"*::Swim*", "it needs --detector=swim"},
    {"*::HeartbeatMonitor::*", "it needs a --detector"},
    {"*::ElectionAdviser::*", "it needs --act-on"},
    {"*::Tendermint*", "it needs --protocol=tendermint"},
    {"*::RaftApplication::*", "it needs --protocol=raft"},
    {"*::ProtocolApplication::*", "it needs a --protocol of RegisterProtocol()"},
    {"*::RaftClient*", "it needs --clients"},
    {"*::Csma*", "it needs --topology=csma", "ns3::CsmaNetDevice"},
    {"*Wifi*", "it needs --topology=wifi", "ns3::WifiNetDevice"},
    {"*::Simple*", "it needs --topology=lan", "ns3::SimpleNetDevice"},
    {"*::PointToPoint*", "it needs a --topology such as star", "ns3::PointToPointNetDevice"}};

const Remedies KEYS_FOR_VALUES{{"*::NeuralFailureDetector::*", "see the keys of --detector"},
                               {"*::ElectionAdviser::*", "see the keys of --act-on"},
                               {"*", "no option sets it, but a program of your own can"}};

/** --node-spread and --warm-up change these on purpose, starting from the user's value. */
bool
IsVaried(const std::string& name)
{
    return name == "ns3::NodeCpu::MessageCost" || name == "ns3::NodeDisk::MedianLatency" ||
           name == "ns3::RaftClientApplication::WriteRatio" || name.starts_with("ns3::NodeClock::");
}

/** @return whether a run creates no further object of the type once it has begun */
bool
IsCreatedBeforeRun(TypeId type)
{
    static const std::set<std::string> bases{"ns3::Application",
                                             "ns3::Channel",
                                             "ns3::ElectionAdviser",
                                             "ns3::NetDevice",
                                             "ns3::NeuralFailureDetector",
                                             "ns3::NeuralObserver"};
    while (!bases.contains(type.GetName()) && type.HasParent())
    {
        type = type.GetParent();
    }
    return bases.contains(type.GetName());
}

/** @return one with empty texts if none matches */
Remedy
RemedyFor(const std::string& name, const Remedies& otherwise)
{
    for (const Remedies* remedies : {&OPTIONS_FOR_VALUES, &otherwise})
    {
        for (const Remedy& remedy : *remedies)
        {
            if (fnmatch(remedy.pattern, name.c_str(), 0) == 0)
            {
                return remedy;
            }
        }
    }
    return {"", ""};
}

/** @return a value for comparisons; an object may return a list of names in an order of its own */
std::set<std::string>
ItemsOf(const AttributeValue& value, Ptr<const AttributeChecker> checker)
{
    if (!dynamic_cast<const StringValue*>(&value))
    {
        return {value.SerializeToString(checker)};
    }
    std::set<std::string> items;
    std::istringstream list(value.SerializeToString(checker));
    for (std::string item; std::getline(list, item, ',');)
    {
        items.insert(item);
    }
    return items;
}

std::set<std::string>&
ExpectedAttributes()
{
    static std::set<std::string> names;
    return names;
}

} // namespace

/** What has become of one attribute. */
struct AttributeWatch::Usage
{
    bool IsOfType(Ptr<Object> object) const
    {
        return object &&
               (object->GetInstanceTypeId() == type || object->GetInstanceTypeId().IsChildOf(type));
    }

    void Check(const Object& object)
    {
        const Ptr<AttributeValue> value = attribute.checker->Create();
        if (!IsVaried(name) && attribute.accessor->HasGetter() &&
            attribute.accessor->Get(&object, *value) &&
            ItemsOf(*value, attribute.checker) !=
                ItemsOf(*attribute.initialValue, attribute.checker))
        {
            // --error-model wraps a model that a device has into one without a type of its own.
            const auto pointer = DynamicCast<PointerValue>(value);
            const bool isWrapped =
                pointer && pointer->GetObject() &&
                pointer->GetObject()->GetInstanceTypeId().GetName() == "ns3::ErrorModel";
            overwritten += isWrapped ? 0 : 1;
        }
    }

    /** @return why the attribute has no effect on some or all objects */
    std::string Reason() const
    {
        if (objects > 0)
        {
            return std::string("the scenario sets its own value; ") +
                   RemedyFor(name, KEYS_FOR_VALUES).advice;
        }
        const std::string advice = RemedyFor(name, OPTIONS_FOR_TYPES).advice;
        const bool isFollowed = sign && sign->objects > 0;
        return "the run has no " + type.GetName() +
               (advice.empty() || isFollowed ? "" : "; " + advice);
    }

    std::string name;
    TypeId type;
    TypeId::AttributeInformation attribute;
    int objects{0};
    int overwritten{0};
    bool isReported{false};
    std::shared_ptr<Usage> sign; //!< has no name, and only counts the objects of Remedy::sign
};

/** ns-3 reports no new objects. But it sets all attributes of each, so this poses as one more. */
class AttributeWatch::ConstructionHook : public AttributeAccessor
{
  public:
    explicit ConstructionHook(std::weak_ptr<Usage> usage)
        : m_usage(std::move(usage))
    {
    }

    static void Attach(const std::shared_ptr<Usage>& usage)
    {
        static int hooks = 0;
        usage->type.AddAttribute("Watch" + std::to_string(++hooks),
                                 "Reports new objects",
                                 TypeId::ATTR_CONSTRUCT,
                                 BooleanValue(),
                                 Create<ConstructionHook>(usage),
                                 MakeBooleanChecker());
    }

    bool Set(ObjectBase* created, const AttributeValue& /* value */) const override
    {
        const std::shared_ptr<Usage> usage = m_usage.lock();
        if (usage && usage->objects < MOST_CHECKED_OBJECTS)
        {
            ++usage->objects;
            if (const Ptr<Object> object = dynamic_cast<Object*>(created);
                object && !usage->name.empty())
            {
                // Once its creator has configured it.
                Simulator::ScheduleNow([usage, object] { usage->Check(*object); });
            }
        }
        return true;
    }

    bool Get(const ObjectBase* /* object */, AttributeValue& /* value */) const override
    {
        return false;
    }

    bool HasGetter() const override
    {
        return false;
    }

    bool HasSetter() const override
    {
        return true;
    }

  private:
    std::weak_ptr<Usage> m_usage;
};

void
AttributeWatch::Expect(const std::string& name)
{
    ExpectedAttributes().insert(name);
}

AttributeWatch::AttributeWatch()
{
    std::vector<Ptr<Object>> existing; // the values of other attributes
    for (const std::string& name : std::exchange(ExpectedAttributes(), {}))
    {
        const auto usage = m_usages.emplace_back(std::make_shared<Usage>());
        const auto split = name.rfind("::");
        usage->name = name;
        usage->type = TypeId::LookupByName(name.substr(0, split));
        usage->type.LookupAttributeByName(name.substr(split + 2), &usage->attribute);
        if (const auto pointer = DynamicCast<const PointerValue>(usage->attribute.initialValue))
        {
            existing.push_back(pointer->GetObject());
        }
        if (usage->type.IsChildOf(SimulatorImpl::GetTypeId()))
        {
            existing.emplace_back(Simulator::GetImplementation());
        }
        else if (usage->type.IsChildOf(TypeId::LookupByName("ns3::Scheduler")))
        {
            m_usages.pop_back(); // no event can be scheduled while a scheduler is made
        }
        else
        {
            ConstructionHook::Attach(usage);
        }
        if (TypeId sign;
            TypeId::LookupByNameFailSafe(RemedyFor(name, OPTIONS_FOR_TYPES).sign, &sign))
        {
            usage->sign = std::make_shared<Usage>();
            usage->sign->type = sign;
            ConstructionHook::Attach(usage->sign);
        }
    }
    for (const auto& usage : m_usages)
    {
        for (const Ptr<Object>& object : existing)
        {
            if (usage->IsOfType(object))
            {
                ++usage->objects;
                usage->Check(*object);
            }
        }
    }
}

void
AttributeWatch::ReportAtStart(bool mayUseTcp, const Listener& listener)
{
    for (const auto& usage : m_usages)
    {
        const bool isOfTcp = usage->name.starts_with("ns3::Tcp");
        if (!IsCreatedBeforeRun(usage->type) && (mayUseTcp || !isOfTcp))
        {
            continue;
        }
        // After the checks of all objects.
        Simulator::ScheduleNow([usage, listener] {
            if (usage->overwritten == usage->objects)
            {
                usage->isReported = true;
                listener(usage->name, usage->Reason());
            }
        });
    }
}

void
AttributeWatch::Warn(const std::string& program) const
{
    for (const auto& usage : m_usages)
    {
        if (!usage->isReported && (usage->objects == 0 || usage->overwritten > 0))
        {
            const std::string some =
                Format(" on {} of {} objects", usage->overwritten, usage->objects);
            std::cerr << program << ": --" << usage->name << " has no effect"
                      << (usage->overwritten < usage->objects ? some : "") << ": "
                      << usage->Reason() << std::endl;
        }
    }
}

} // namespace ns3
