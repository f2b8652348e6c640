// SPDX-License-Identifier: MIT
// Models that come with the module are found from any folder, after the user's own.
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/shipped-file.h"
#include "support/temporary-folder.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>

using namespace ns3::neural;

namespace
{

class ShippedFiles : public testing::Test
{
  protected:
    ShippedFiles()
        : m_before(std::filesystem::current_path())
    {
        std::filesystem::current_path(m_folder.path);
    }

    ~ShippedFiles() override
    {
        std::filesystem::current_path(m_before);
    }

    nctest::TemporaryFolder m_folder;
    std::filesystem::path m_before;
};

} // namespace

TEST_F(ShippedFiles, AreFoundFromAnyFolder)
{
    EXPECT_EQ(ReadModelFile("models/witness.ncm").config.profile, ParseProfile("witness"));
    EXPECT_TRUE(std::filesystem::exists(ShippedFile("configs/scenarios/leader-crash.ini")));
}

TEST_F(ShippedFiles, GiveWayToFilesOfTheUser)
{
    std::filesystem::create_directory("models");
    std::ofstream("models/core.ncm") << "the user's";
    EXPECT_EQ(OwnOrShippedFile("models/core.ncm"), "models/core.ncm");
    EXPECT_NE(ShippedFile("models/core.ncm"), "models/core.ncm");
}

TEST_F(ShippedFiles, LeaveOtherPathsAsTheyAre)
{
    for (const char* path : {"", ".", "models", "models/none.ncm", "/models/core.ncm"})
    {
        EXPECT_EQ(OwnOrShippedFile(path), path);
        EXPECT_EQ(ShippedFile(path), path);
    }
}
