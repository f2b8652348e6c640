#include "model/codec/text-values.h"

#include <chrono>
#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3::codec::test
{

using namespace std::chrono_literals;

TEST(TextValues, TimesAreReadAsNs3WritesThem)
{
    const std::vector<std::pair<std::string, std::optional<std::chrono::nanoseconds>>> table{
        {"20s", 20s},
        {"20", 20s},
        {"0", 0s},
        {"150ms", 150ms},
        {"1.5ms", 1500us},
        {"2.25", 2250ms},
        {"3us", 3us},
        {"7ns", 7ns},
        {"2min", 2min},
        {"1.5h", 90min},
        {"1d", 24h},
        {"1e-3s", 1ms},
        {"-5ms", -5ms},
        {"0.000000001", 1ns},
        {"", std::nullopt},
        {"s", std::nullopt},
        {"20 s", std::chrono::seconds(20)},
        {"2 0s", std::nullopt},
        {" 20s", std::nullopt},
        {"20x", std::nullopt},
        {"20sec", std::nullopt},
        {"+20s", std::nullopt},
        {"1,5s", std::nullopt},
        {"0x10s", std::nullopt},
        {"inf", std::nullopt},
        {"nan", std::nullopt},
        {"1e400", std::nullopt},
        {"1e12", std::nullopt},
        {"--1s", std::nullopt},
        {"1.2.3s", std::nullopt},
    };
    for (const auto& [text, expected] : table)
    {
        EXPECT_EQ(ParseTime(text), expected) << text;
    }
}

TEST(TextValues, MomentsAreReadAsIso8601WritesThem)
{
    const auto since = [](int64_t seconds, int64_t nanos) {
        return std::chrono::seconds(seconds) + std::chrono::nanoseconds(nanos);
    };
    const std::vector<std::pair<std::string, std::optional<std::chrono::nanoseconds>>> table{
        {"1970-01-01T00:00:00", 0s},
        {"2020-09-13T12:26:40.000100", since(1600000000, 100000)},
        {"2020-09-13 12:26:40", since(1600000000, 0)},
        {"2020-09-13T12:26:40Z", since(1600000000, 0)},
        {"2020-09-13T14:26:40+02:00", since(1600000000, 0)},
        {"2020-09-13T06:56:40-0530", since(1600000000, 0)},
        {"2020-09-13T12:26:40,123456789012", since(1600000000, 123456789)},
        {"2020-02-29T00:00:00", since(1582934400, 0)},
        {"2021-02-29T00:00:00", std::nullopt},
        {"2020-13-01T00:00:00", std::nullopt},
        {"2020-09-13T24:00:00", std::nullopt},
        {"2020-09-13t14:26:40.5+02", since(1600000000, 500000000)},
        {"2020-09-13T12:26:60", std::nullopt},
        {"2020-09-13T12:26:4", std::nullopt},
        {"2020-09-13T12:26:40+2", std::nullopt},
        {"0020-09-13T12:26:40", std::nullopt},
        {"2020-09-13", std::nullopt},
        {"13.09.2020 12:26:40", std::nullopt},
        {"2020-09-13T12:26:40 CEST", std::nullopt},
        {"", std::nullopt},
    };
    for (const auto& [text, expected] : table)
    {
        EXPECT_EQ(ParseMoment(text), expected) << text;
    }
}

TEST(TextValues, QuantitiesMayHaveBlanksAndUnitsInOtherLetterCase)
{
    const std::vector<std::pair<std::string, std::string>> table{{"5ms", "5ms"},
                                                                 {"5 ms", "5ms"},
                                                                 {"5 MS", "5ms"},
                                                                 {"5 \xc2\xb5s", "5us"},
                                                                 {"5 \xce\xbcs", "5us"},
                                                                 {"10 Mbit/s", "10Mbit/s"},
                                                                 {"1 %", "1%"},
                                                                 {"", ""}};
    for (const auto& [text, expected] : table)
    {
        EXPECT_EQ(CompactQuantity(text), expected) << text;
    }
}

TEST(TextValues, TimesAreTurnedIntoSecondsDigitByDigit)
{
    const std::vector<std::vector<std::string>> table{
        {"1700000000123.456789", "ms", "1700000000.123456789"},
        {"5", "ms", "0.005"},
        {"5000", "ms", "5.000"},
        {"-5", "us", "-0.000005"},
        {"1700000000123456789", "ns", "1700000000.123456789"},
        {"1.5", "s", "1.5"},
        {"1.5", "", "1.5"},
        {"", "ms", ""},
        {".", "ms", ""},
        {"soon", "ms", ""},
        {"5", "min", ""},
    };
    for (const auto& row : table)
    {
        EXPECT_EQ(InSeconds(row[0], row[1]), row[2]) << row[0] << row[1];
    }
    EXPECT_EQ(ShiftPoint("-1.25", 4), "-12500.");
}

TEST(TextValues, PartsAreWhatStandsBetweenSeparators)
{
    using Parts = std::vector<std::string_view>;
    EXPECT_EQ(Split("a.b..c", '.'), (Parts{"a", "b", "", "c"}));
    EXPECT_EQ(Split("", '.'), Parts{""});
}

} // namespace ns3::codec::test
