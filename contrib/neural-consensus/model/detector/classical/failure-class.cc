#include "failure-class.h"

#include "model/codec/text-values.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::detection
{

const std::array<std::string, CLASS_COUNT>&
FailureClassNames()
{
    static const std::array<std::string, CLASS_COUNT> names{"healthy",
                                                            "pre-failure",
                                                            "crashed",
                                                            "byzantine",
                                                            "partitioned",
                                                            "slow"};
    return names;
}

const std::string&
FailureClassName(FailureClass failureClass)
{
    return FailureClassNames().at(static_cast<std::size_t>(failureClass));
}

FailureClass
ParseFailureClass(const std::string& name)
{
    const auto& names = FailureClassNames();
    const auto found = std::ranges::find(names, name);
    if (found == names.end())
    {
        throw std::invalid_argument("unknown class '" + name + "': expected one of " +
                                    codec::Join(names));
    }
    return static_cast<FailureClass>(found - names.begin());
}

} // namespace ns3::detection
