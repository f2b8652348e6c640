// What the examples print, line by line: they are the first thing that people read and run.
#include "support/example-output.h"

#include <algorithm>

using namespace nctest;

#ifdef NC_EXAMPLES

class ExamplesPrint : public testing::TestWithParam<Example>
{
};

INSTANTIATE_TEST_SUITE_P(Examples,
                         ExamplesPrint,
                         testing::ValuesIn(Examples()),
                         [](const auto& info) {
                             std::string name = info.param.name;
                             name.erase(std::remove(name.begin(), name.end(), '-'), name.end());
                             return name;
                         });

TEST_P(ExamplesPrint, WhatTheyPromise)
{
    ExpectOutput(GetParam(),
                 OutputOf(NC_EXAMPLES "/" NC_PROGRAM_PREFIX + GetParam().name + NC_PROGRAM_SUFFIX));
}

TEST_P(ExamplesPrint, AnotherRunForAnotherSeedAndHelp)
{
    const std::string program =
        NC_EXAMPLES "/" NC_PROGRAM_PREFIX + GetParam().name + NC_PROGRAM_SUFFIX;
    const std::string other = OutputOf(program + " --RngRun=3");
    EXPECT_NE(other, OutputOf(program));
    EXPECT_EQ(other, OutputOf(program + " --RngRun=3"));
    EXPECT_NE(OutputOf(program + " --PrintHelp").find("General Arguments:"), std::string::npos);
}

#endif // NC_EXAMPLES
