// SPDX-License-Identifier: MIT
#include "topology/topology-file.h"

#include <gtest/gtest.h>
#include <sstream>
#include <stdexcept>
#include <string>

namespace ns3
{

namespace
{

/** @return why this topology file is refused; empty if it is not */
std::string
RefusalOf(const std::string& text)
{
    std::istringstream in(text);
    try
    {
        ParseTopologyFile(in, "net.csv", 3);
    }
    catch (const std::invalid_argument& error)
    {
        return error.what();
    }
    return "";
}

TEST(MisspeltPlaces, AreRefusedInATraceUnlessASecondRowHasThem)
{
    const auto refusalWith = [](const std::string& rows) {
        std::string text = "time,from,to,rtt_ms\n" + rows;
        for (const std::string time : {"1", "2", "3"})
        {
            text += time + ",Lyon,Graz,19\n" + time + ",Graz,Porto,43\n";
        }
        return RefusalOf(text);
    };
    EXPECT_EQ(refusalWith("0,Lyon.,Graz,19\n"),
              "net.csv: 'Lyon.' is named in only one row, expected 'Lyon', or a second row if it "
              "is a place of its own");
    EXPECT_EQ(refusalWith("0,Lion,Graz,19\n3,Lion,Graz,19\n"), "");
    EXPECT_EQ(refusalWith("0,Oslo,Graz,19\n"), "");
}

TEST(MisspeltPlaces, AreRefusedInAnEdgeListUnlessBothDirectionsHaveThem)
{
    const auto isRefused = [](const std::string& usual, const std::string& rare) {
        const std::string text =
            "from,to,delay\n" + usual + ",b,1ms\n" + usual + ",c,1ms\n" + rare + ",c,1ms\n";
        EXPECT_EQ(RefusalOf(text + "c," + rare + ",1ms\n"), "");
        return RefusalOf(text).find("'" + rare + "' is named in only one row") != std::string::npos;
    };
    EXPECT_TRUE(isRefused("Lyon", "Lyon."));
    EXPECT_TRUE(isRefused("Lyon", "Lion"));
    EXPECT_TRUE(isRefused("Porto", "Proto"));
    EXPECT_TRUE(isRefused("Zürich", "Zurich"));
    EXPECT_FALSE(isRefused("rack-a", "rack-b"));
    EXPECT_FALSE(isRefused("r1-core", "r2-core"));
    EXPECT_FALSE(isRefused("dc-east", "dc-west"));
    EXPECT_FALSE(isRefused("ab", "abc"));
}

} // namespace

} // namespace ns3
