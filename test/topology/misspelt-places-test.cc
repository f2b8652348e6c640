// SPDX-License-Identifier: MIT
#include "support/temporary-folder.h"
#include "topology/topology-file.h"

#include <fstream>
#include <gtest/gtest.h>
#include <string>

namespace ns3
{

namespace
{

/** @return what reading this topology file prints */
std::string
WarningsOn(const std::string& text)
{
    const nctest::TemporaryFolder folder;
    std::ofstream(folder / "net.csv") << text;
    testing::internal::CaptureStderr();
    ReadTopologyFile(folder / "net.csv", 3);
    return testing::internal::GetCapturedStderr();
}

TEST(MisspeltPlaces, AreThoseInOneRowOfATrace)
{
    const auto warningsWith = [](const std::string& name) {
        std::string text = "time,from,to,rtt_ms\n0," + name + ",Graz,19\n";
        for (const std::string time : {"1", "2", "3"})
        {
            text += time + ",Lyon,Graz,19\n" + time + ",Graz,Porto,43\n";
        }
        return WarningsOn(text);
    };
    EXPECT_EQ(warningsWith("Lyon"), "");
    EXPECT_NE(warningsWith("Lyon.").find("'Lyon.' is named in only one row"), std::string::npos);
    EXPECT_NE(warningsWith("LYS").find("'LYS' is named in only one row"), std::string::npos);
}

TEST(MisspeltPlaces, ResembleAnotherNameInAnEdgeList)
{
    const auto warns = [](const std::string& usual, const std::string& rare) {
        return WarningsOn("from,to,delay\n" + usual + ",b,1ms\n" + usual + ",c,1ms\n" + rare +
                          ",c,1ms\n")
                   .find("'" + rare + "' is named in only one row") != std::string::npos;
    };
    EXPECT_TRUE(warns("Lyon", "Lyon."));
    EXPECT_TRUE(warns("Lyon", "Lion"));
    EXPECT_TRUE(warns("Porto", "Proto"));
    EXPECT_TRUE(warns("Zürich", "Zurich"));
    EXPECT_FALSE(warns("rack-a", "rack-b"));
    EXPECT_FALSE(warns("r1-core", "r2-core"));
    EXPECT_FALSE(warns("dc-east", "dc-west"));
    EXPECT_FALSE(warns("ab", "abc"));
}

} // namespace

} // namespace ns3
