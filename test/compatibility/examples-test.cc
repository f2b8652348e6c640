// Programs that were written after the examples of earlier commits still build, and do what they
// did.
#include "support/example-output.h"

#include <string>

using namespace nctest;

namespace
{

const std::string FIRST = NC_OLDER_EXAMPLES "/examples-2026-11-23/";
const std::string SECOND = NC_OLDER_EXAMPLES "/examples-2026-12-20/";
const std::string FOURTH = NC_OLDER_EXAMPLES "/examples-2027-01-04/";
const std::string FILES = NC_OLDER_FILES;

const Example&
Find(const std::string& name)
{
    for (const Example& example : Examples())
    {
        if (example.name == name)
        {
            return example;
        }
    }
    throw std::out_of_range(name);
}

} // namespace

TEST(OlderExamples, PrintWhatTodaysDo)
{
    // Of the first ones, losing-the-leader is only built, since it reads past the end of an array
    // of its own, and a-topology-of-your-own may end before its cluster has a leader.
    const Example& topology = Find("a-topology-of-your-own");
    ExpectOutput({topology.name, topology.line, {}}, OutputOf(FIRST + topology.name));
    for (const char* name : {"first-cluster", "attaching-a-detector", "a-fault-of-your-own"})
    {
        SCOPED_TRACE(name);
        ExpectOutput(Find(name), OutputOf(FIRST + name));
    }
    for (const Example& example : Examples())
    {
        SCOPED_TRACE(example.name);
        ExpectOutput(example, OutputOf(SECOND + example.name));
    }
}

TEST(OlderExamples, RunAProtocolThatStatesNoProperties)
{
    const std::string output =
        OutputOf(FOURTH + "a-protocol-of-your-own --brief --duration=15s "
                          "--fault=host-crash@8s:node=leader --check-invariants");
    EXPECT_NE(output.find("paxos: 2 elections"), std::string::npos) << output;
    EXPECT_NE(output.find("requests answered"), std::string::npos) << output;
    EXPECT_EQ(output.find("GIVEN UP"), std::string::npos) << output;
}

#ifdef NC_HAVE_TORCH
TEST(OlderExamples, HearWhatANeuralDetectorSays)
{
    for (const std::string& folder : {FIRST, SECOND})
    {
        const std::string output =
            OutputOf(folder + "attaching-a-detector " + FILES + "/model.ncm");
        for (const char* line :
             {"neural at server 1 suspects server 3", "server 1 says that server 3 is crashed"})
        {
            EXPECT_NE(output.find(line), std::string::npos) << folder << ": " << line;
        }
    }
}
#endif

#ifdef NC_HAVE_HDF5
TEST(OlderExamples, ReadACorpus)
{
    const std::string first = OutputOf(FIRST + "reading-a-corpus " + FILES + "/shard.h5");
    EXPECT_EQ(first, OutputOf(SECOND + "reading-a-corpus " + FILES + "/shard.h5"));
    EXPECT_EQ(first.substr(FILES.size() + 1), ReadAll(FILES + "/shard.txt"));
}
#endif
