// SPDX-License-Identifier: MIT
#include "programs/files/provenance.h"
#include "support/temporary-folder.h"

#include <fstream>
#include <gtest/gtest.h>
#include <stdexcept>

namespace ns3
{

TEST(Provenance, TellsTheSha256OfAFile)
{
    const nctest::TemporaryFolder folder;
    std::ofstream(folder / "abc") << "abc"; // the example of FIPS 180-4
    EXPECT_EQ(Sha256Of(folder / "abc"),
              "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    EXPECT_THROW(Sha256Of(folder / "missing"), std::runtime_error);
}

} // namespace ns3
