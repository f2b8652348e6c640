// Which values of ns-3's attributes are handed on, and which are refused before ns-3 ends the
// process.
#include "programs/options/attribute-values.h"
#include "programs/options/ns3-options.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/integer.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/type-id.h"
#include "ns3/uinteger.h"

#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

/** Something with an attribute of each kind. */
class Knobs : public Object
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::test::Knobs")
                                .SetParent<Object>()
                                .AddConstructor<Knobs>()
                                .AddAttribute("Count",
                                              "",
                                              UintegerValue(0),
                                              MakeUintegerAccessor(&Knobs::count),
                                              MakeUintegerChecker<uint64_t>())
                                .AddAttribute("Few",
                                              "",
                                              UintegerValue(0),
                                              MakeUintegerAccessor(&Knobs::few),
                                              MakeUintegerChecker<uint8_t>(1))
                                .AddAttribute("Level",
                                              "",
                                              IntegerValue(0),
                                              MakeIntegerAccessor(&Knobs::level),
                                              MakeIntegerChecker<int64_t>())
                                .AddAttribute("Share",
                                              "",
                                              DoubleValue(0),
                                              MakeDoubleAccessor(&Knobs::share),
                                              MakeDoubleChecker<double>())
                                .AddAttribute("Wait",
                                              "",
                                              TimeValue(),
                                              MakeTimeAccessor(&Knobs::wait),
                                              MakeTimeChecker())
                                .AddAttribute("Switch",
                                              "",
                                              BooleanValue(false),
                                              MakeBooleanAccessor(&Knobs::isOn),
                                              MakeBooleanChecker())
                                .AddAttribute("Kind",
                                              "",
                                              TypeIdValue(Object::GetTypeId()),
                                              MakeTypeIdAccessor(&Knobs::kind),
                                              MakeTypeIdChecker())
                                .AddAttribute("Gone",
                                              "",
                                              EmptyAttributeValue(),
                                              MakeEmptyAttributeAccessor(),
                                              MakeEmptyAttributeChecker(),
                                              TypeId::SupportLevel::OBSOLETE,
                                              "use Count");
        return tid;
    }

    uint64_t count{0};
    uint8_t few{0};
    int64_t level{0};
    double share{0};
    Time wait;
    bool isOn{false};
    TypeId kind;
};

NS_OBJECT_ENSURE_REGISTERED(Knobs);

void
Set(const std::string& attributeAndValue)
{
    PassToNs3({"--ns3::test::Knobs::" + attributeAndValue}, "test");
}

} // namespace

TEST(Ns3Options, AnAttributeTakesAllThatNs3Reads)
{
    const auto make = [](const std::string& attributeAndValue) {
        Set(attributeAndValue);
        return CreateObject<Knobs>();
    };
    EXPECT_EQ(make("Count=18446744073709551615")->count, UINT64_MAX);
    EXPECT_EQ(make("Count=9223372036854775808")->count, uint64_t{1} << 63);
    EXPECT_EQ(make("Few=255")->few, 255);
    EXPECT_EQ(make("Level=-9223372036854775808")->level, INT64_MIN);
    EXPECT_EQ(make("Share=1e+06")->share, 1e6);
    EXPECT_EQ(make("Share=-.5")->share, -0.5);
    EXPECT_EQ(make("Wait=+1.5e+08ns")->wait, MilliSeconds(150)) << "as --PrintAttributes has it";
    EXPECT_EQ(make("Wait=5000000ps")->wait, MicroSeconds(5));
    EXPECT_EQ(make("Wait=1.5min")->wait, Seconds(90));
    EXPECT_EQ(make("Wait=2")->wait, Seconds(2));
    EXPECT_TRUE(make("Switch=t")->isOn);
    EXPECT_EQ(make("Kind=ns3::Node")->kind.GetName(), "ns3::Node");
}

TEST(Ns3Options, AnObsoleteAttributeIsRefused)
{
    EXPECT_THROW(Set("Gone=3"), std::invalid_argument);
    EXPECT_THROW(ReadObject("ns3::test::Knobs[Gone=3]", Object::GetTypeId()),
                 std::invalid_argument);
}

TEST(Ns3Options, WhatNs3CannotReadIsRefusedWithWhatWasExpected)
{
    const std::string natural = "a whole number from 0 to 18446744073709551615";
    const std::string time = "a time such as 150ms";
    const std::vector<std::pair<std::string, std::string>> refused{
        {"Count=18446744073709551616", natural},
        {"Count=-1", natural},
        {"Count=1e3", natural},
        {"Count=", natural},
        {"Count=5 ", natural},
        {"Few=0", "1:255"},
        {"Few=256", "1:255"},
        {"Level=2.5", "a whole number"},
        {"Share=inf", "a number"},
        {"Share=nan", "a number"},
        {"Share=0x10", "a number"},
        {"Share=1e400", "a number"},
        {"Wait=s", time},
        {"Wait=5parsec", time},
        {"Wait=1e12", time},
        {"Wait=1.2.3s", time},
        {"Wait= 5s", time},
        {"Switch=yes", "true or false"},
        {"Kind=ns3::NoSuchThing", "the name of a class of ns-3"},
    };
    for (const auto& [attributeAndValue, expected] : refused)
    {
        try
        {
            Set(attributeAndValue);
            ADD_FAILURE() << attributeAndValue << " was taken";
        }
        catch (const std::invalid_argument& e)
        {
            const std::string message = e.what();
            const auto name = attributeAndValue.substr(0, attributeAndValue.find('='));
            EXPECT_NE(message.find("--ns3::test::Knobs::" + name), std::string::npos) << message;
            EXPECT_NE(message.find(expected), std::string::npos) << message;
        }
    }
}

} // namespace ns3
