// SPDX-License-Identifier: MIT
#include "own-options.h"

#include "model/codec/text-values.h"
#include "model/faults/fault-key-values.h"

#include "ns3/boolean.h"
#include "ns3/data-rate.h"
#include "ns3/double.h"
#include "ns3/global-value.h"
#include "ns3/nstime.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <stdexcept>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

std::vector<const GlobalValue*>
OwnGlobalValues()
{
    static const std::set<std::string> ofNs3{"ChecksumEnabled",
                                             "RngRun",
                                             "RngSeed",
                                             "SchedulerType",
                                             "SimulatorImplementationType"};
    std::vector<const GlobalValue*> own;
    std::copy_if(GlobalValue::Begin(),
                 GlobalValue::End(),
                 std::back_inserter(own),
                 [](const GlobalValue* each) { return !ofNs3.contains(each->GetName()); });
    return own;
}

/** @return the value as a user would type it; ns-3 rounds times and numbers to six digits */
std::string
TextOfGlobalValue(const GlobalValue& global)
{
    const Ptr<AttributeValue> value = global.GetChecker()->Create();
    global.GetValue(*value);
    if (const auto time = DynamicCast<TimeValue>(value))
    {
        return faults::FormatTime(Nanos(time->Get().GetNanoSeconds()));
    }
    if (const auto number = DynamicCast<DoubleValue>(value))
    {
        return codec::ShortestText(number->Get());
    }
    if (const auto rate = DynamicCast<DataRateValue>(value);
        rate && rate->Get().GetBitRate() % 1000000 == 0)
    {
        return std::to_string(rate->Get().GetBitRate() / 1000000) + "Mbps";
    }
    return value->SerializeToString(global.GetChecker());
}

} // namespace

void
DescribeOwnOptions(po::options_description& all, const CommandLine* script)
{
    constexpr unsigned WIDTH = 100;
    po::options_description group("Options of this program", WIDTH);
    const auto add = [&](const OwnOption& option, const std::string& source) {
        const std::string& name = option.name;
        if (name == "seed" || all.find_nothrow(name, false) || group.find_nothrow(name, false))
        {
            throw std::invalid_argument(source +
                                        " has the name of an option of consensus-scenario: "
                                        "expected another name, or only the built-in one");
        }
        auto* value = po::value<std::string>()->value_name("VALUE");
        value->default_value(option.byDefault);
        if (option.isSwitch)
        {
            value->implicit_value("true", ""); // as sweeps pass a switch
        }
        group.add_options()(name.c_str(), value, option.help.c_str());
    };
    for (const GlobalValue* global : OwnGlobalValues())
    {
        const bool isSwitch = DynamicCast<const BooleanChecker>(global->GetChecker()) != nullptr;
        add({global->GetName(), global->GetHelp(), TextOfGlobalValue(*global), isSwitch},
            "the GlobalValue " + global->GetName());
    }
    for (const OwnOption& option : script ? OptionsOfScript(*script) : std::vector<OwnOption>())
    {
        add(option, "AddValue(\"" + option.name + "\")");
    }
    if (!group.options().empty())
    {
        all.add(group);
    }
}

bool
PassToScript(const po::variables_map& values, CommandLine& script)
{
    bool hasAny = false;
    for (const OwnOption& option : OptionsOfScript(script))
    {
        if (const auto& text = values[option.name].as<std::string>(); text != option.byDefault)
        {
            SetOptionOfScript(script, option, text);
            hasAny = true;
        }
    }
    return hasAny;
}

std::vector<std::string>
ArgumentsOfOwnOptions(const po::variables_map& values)
{
    std::vector<std::string> arguments;
    for (const GlobalValue* global : OwnGlobalValues())
    {
        const auto& text = values[global->GetName()].as<std::string>();
        if (text != TextOfGlobalValue(*global))
        {
            arguments.push_back("--" + global->GetName() + "=" + text);
        }
    }
    return arguments;
}

} // namespace ns3
