// SPDX-License-Identifier: MIT
#include "model/codec/text-letters.h"

#include <gtest/gtest.h>
#include <string>
#include <utility>

namespace ns3::codec::test
{

TEST(TextLetters, AreOneCharacterWithTheirAccent)
{
    const std::pair<std::string, std::string> names[] = {
        {"Orle\u0301ans", "Orl\u00e9ans"},
        {"A\u030arhus", "\u00c5rhus"},
        {"Mu\u0308nchen", "M\u00fcnchen"},
        {"Plzen\u030c", "Plze\u0148"},
        {"Orl\u00e9ans", "Orl\u00e9ans"},
        {"Vie\u0323\u0302t", "Vi\u1ec7t"},
        {"", ""},
        {"\u0301a", "\u0301a"},
        {"q\u0301", "q\u0301"},
        {"\u6771\u4eac", "\u6771\u4eac"},
    };
    for (const auto& [written, composed] : names)
    {
        EXPECT_EQ(Composed(written), composed);
    }
}

TEST(TextLetters, AreAlikeInEveryCaseAndWithAnyBlanks)
{
    const std::pair<std::string, std::string> names[] = {
        {"PARIS", "Paris"},
        {"Z\u00dcRICH", "Z\u00fcrich"},
        {"\u0141\u00d3D\u0179", "\u0142\u00f3d\u017a"},
        {"\u010cESK\u00dd", "\u010desk\u00fd"},
        {"\u041a\u0418\u0407\u0412", "\u041a\u0438\u0457\u0432"},
        {"ORLE\u0301ANS", "Orl\u00e9ans"},
        {"Blue  Hill", "Blue Hill"},
        {"Blue\u00a0 Hill", "Blue Hill"},
    };
    for (const auto& [capital, small] : names)
    {
        EXPECT_EQ(SpellingKey(capital), SpellingKey(small)) << small;
    }
    EXPECT_NE(SpellingKey("Blue Hill"), SpellingKey("BlueHill"));
    EXPECT_NE(SpellingKey("Z\u00fcrich"), SpellingKey("Zurich"));
}

} // namespace ns3::codec::test
