#include "support/net-fixture.h"
#include "topology/topology-file.h"
#include "topology/topology-parser.h"

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <set>
#include <sstream>
#include <stdexcept>

using namespace ns3;

namespace nctest
{
namespace
{

TopologyFile
Parse(const std::string& text, uint32_t servers = 2)
{
    std::istringstream in(text);
    return ParseTopologyFile(in, "net.csv", servers);
}

const std::string EDGES = "from,to,delay,rate,loss\n";
const std::string MATRIX = "ms,one-way,a,b\n";
const std::string TRACE = "time,from,to,delay,loss\n";

struct BadFile
{
    std::string name;
    std::string text;
    std::string message;
};

void
PrintTo(const BadFile& bad, std::ostream* os)
{
    *os << bad.message;
}

const std::string HEADERS =
    "expected a header, from,to,delay,rate,loss, us|ms|s,one-way|rtt,NAME,NAME,... or "
    "time,from,to,delay|rtt,loss; neural-consensus import-network reads other forms, and "
    "import-recording reads pings";
const std::string DELAY = "expected a time with its unit such as 5ms, 0 to 60s";
const std::string LATENCY = "expected a number of ms from 0 to 60 s, or nothing";

const std::vector<BadFile> BAD_FILES{
    {"Empty", "", "net.csv:0: " + HEADERS},
    {"CommentsOnly", "# nothing\n\n", "net.csv:2: " + HEADERS},
    {"NoHeader", "1,2,5ms,,\n", "net.csv:1: " + HEADERS},
    {"NoUnit", "From/to,a,b\na,0,1\nb,1,0\n", "net.csv:1: " + HEADERS},
    {"NoKind", "ms,both,a,b\n", "net.csv:1: " + HEADERS},
    {"NoLink", EDGES, "net.csv:1: no link, expected at least one"},
    {"ManyCells", EDGES + "1,2,5ms,,,x\n", "net.csv:2: 6 cells, expected 5 as in the header"},
    {"MisspeltColumn",
     "from,to,delay,rate,los\n1,2,5ms,,0.1\n",
     "net.csv:1: the column los is not known and loss is missing, expected loss or known columns "
     "only"},
    {"ColumnTwice",
     "from,to,delay,Delay,loss\n1,2,5ms,6ms,\n",
     "net.csv:1: the column delay twice, expected it once"},
    {"NoUnitInTheCorner",
     ",a,b\na,0,1\nb,1,0\n",
     "net.csv:1: the first cell is empty, expected the unit and the kind of the latencies, as "
     "ms,rtt,a,..."},
    {"NoName", EDGES + "1,,5ms,,\n", "net.csv:2: a name of 0 bytes, expected 1 to 64"},
    {"LongName",
     EDGES + "1," + std::string(65, 'x') + ",5ms,,\n",
     "net.csv:2: a name of 65 bytes, expected 1 to 64"},
    {"Loop", EDGES + "1,1,5ms,,\n", "net.csv:2: a link from 1 to itself, expected two places"},
    {"LoopOfTwoNames",
     EDGES + "1,server-1,5ms,,\n",
     "net.csv:2: a link from 1 to itself, expected two places"},
    {"Twice",
     EDGES + "1,2,5ms,,\n# again\n1,server-2,6ms,,\n",
     "net.csv:4: a link from 1 to server-2 is on line 2 already"},
    {"NoDelay", EDGES + "1,2,,,\n", "net.csv:2: delay '', " + DELAY},
    {"NegativeDelay", EDGES + "1,2,-5ms,,\n", "net.csv:2: delay '-5ms', " + DELAY},
    {"NotANumberDelay", EDGES + "1,2,nan,,\n", "net.csv:2: delay 'nan', " + DELAY},
    {"LongDelay", EDGES + "1,2,2min,,\n", "net.csv:2: delay '2min', " + DELAY},
    {"DelayWithoutUnit", EDGES + "1,2,5,,\n", "net.csv:2: delay '5', " + DELAY},
    {"ServerThatIsAClient",
     EDGES + "1,2,5ms,,\nclient-3,server-4,5ms,,\n",
     "net.csv:3: server-4 with 2 servers, expected client-4"},
    {"ClientThatIsAServer",
     EDGES + "server-1,client-2,5ms,,\n",
     "net.csv:2: client-2 with 2 servers, expected server-2"},
    {"ClientThatIsAServerInAMatrix",
     "ms,rtt,server-1,server-2\nserver-1,,5\nclient-2,5,\n",
     "net.csv:3: client-2 with 2 servers, expected server-2"},
    {"ZeroRate",
     EDGES + "1,2,5ms,0bps,\n",
     "net.csv:2: rate '0bps', expected a rate such as 100Mbps, or nothing"},
    {"Loss",
     EDGES + "1,2,5ms,,1.5\n",
     "net.csv:2: loss '1.5', expected a share from 0 to 1, or nothing"},
    {"NotANumberLoss",
     EDGES + "1,2,5ms,,nan\n",
     "net.csv:2: loss 'nan', expected a share from 0 to 1, or nothing"},
    {"Unconnected",
     EDGES + "1,2,5ms,,\nx,y,5ms,,\n",
     "net.csv: no way from 1 to x, expected all places to be connected"},
    {"NoServer",
     EDGES + "1,x,5ms,,\n",
     "net.csv: no place for server 2, expected all of 1 to 2, other names for all places, or "
     "fewer servers (--nodes=1)"},
    {"NoFirstServer",
     EDGES + "2,x,5ms,,\n",
     "net.csv: no place for server 1, expected all of 1 to 2 or other names for all places"},
    {"ControlCharacter",
     EDGES + "1,2\x01,5ms,,\n",
     "net.csv:2: a control character, expected text"},
    {"OnePlace", "ms,rtt,a\na,0\n", "net.csv:1: fewer than two names, expected at least two"},
    {"NameTwice", "ms,rtt,a,a\n", "net.csv:1: the name a twice, expected each once"},
    {"RowTwice", MATRIX + "a,0,1\na,0,1\n", "net.csv:3: a row for a is on line 2 already"},
    {"UnknownRow", MATRIX + "c,0,1\n", "net.csv:2: a row for c, expected a name of the header"},
    {"LongRow", MATRIX + "a,0,1,2\n", "net.csv:2: 4 cells, expected 3: a name and 2 latencies"},
    {"HalfOfItIsZero",
     MATRIX + "a,0,31\nb,0,0\n",
     "net.csv:3: latency 0 from b to a and more back, expected a latency or an empty cell"},
    {"NegativeLatency", MATRIX + "a,0,-1\n", "net.csv:2: latency '-1', " + LATENCY},
    {"NotANumber", MATRIX + "a,0,soon\n", "net.csv:2: latency 'soon', " + LATENCY},
    {"Infinite", MATRIX + "a,0,inf\n", "net.csv:2: latency 'inf', " + LATENCY},
    {"LongLatency", MATRIX + "a,0,60001\n", "net.csv:2: latency '60001', " + LATENCY},
    {"Unit", MATRIX + "a,0,1km\n", "net.csv:2: latency '1km', " + LATENCY},
    {"Gap",
     MATRIX + "a,0,\nb,,0\n",
     "net.csv:2: no latency between a and b, expected one in at least one direction"},
    {"NoSample", TRACE, "net.csv:1: no way, expected at least one"},
    {"NegativeTime",
     TRACE + "-1,a,b,5ms,\n",
     "net.csv:2: time '-1', expected a number of seconds from 0 to 9000000000, or a moment such as "
     "2024-05-31T12:00:00"},
    {"WayToItself",
     TRACE + "0,a,a,5ms,\n",
     "net.csv:2: a way from a to itself, expected two places"},
    {"DelayOfASampleWithoutUnit", TRACE + "0,a,b,5,\n", "net.csv:2: delay '5', " + DELAY},
    {"DelayMissingWherePacketsArrive", TRACE + "0,a,b,,0.9\n", "net.csv:2: delay '', " + DELAY},
    {"LossOfASample",
     TRACE + "0,a,b,5ms,2\n",
     "net.csv:2: loss '2', expected a share from 0 to 1, or nothing"},
    {"NoTimeInCommon",
     TRACE + "0,a,b,5ms,\n1,a,b,5ms,\n5,b,a,5ms,\n6,b,a,5ms,\n",
     "net.csv:5: no time in which all ways were measured, expected one"},
    {"NothingBetweenTwo",
     TRACE + "0,a,b,5ms,\n0,c,d,5ms,\n",
     "net.csv:3: nothing between a and c, expected ways from one place to both at least"},
    {"MissingRows",
     MATRIX,
     "net.csv:1: no latency between a and b, expected one in at least one direction"},
};

class BadTopologyFile : public testing::TestWithParam<BadFile>
{
};

INSTANTIATE_TEST_SUITE_P(Table,
                         BadTopologyFile,
                         testing::ValuesIn(BAD_FILES),
                         [](const auto& info) { return info.param.name; });

TEST_P(BadTopologyFile, IsRefusedWithItsLineAndWhatWasExpected)
{
    try
    {
        Parse(GetParam().text);
        FAIL() << "accepted";
    }
    catch (const std::exception& error)
    {
        EXPECT_EQ(error.what(), GetParam().message);
    }
}

TEST(TopologyFiles, ThatAreHugeAreRefusedEarly)
{
    const auto refused = [](const std::string& text, const std::string& message) {
        try
        {
            Parse(text);
            ADD_FAILURE() << "accepted";
        }
        catch (const std::exception& error)
        {
            EXPECT_NE(std::string(error.what()).find(message), std::string::npos) << error.what();
        }
    };
    std::string rows = EDGES;
    while (rows.size() <= TopologyFile::MAX_BYTES)
    {
        rows += "# " + std::string(100000, '.') + "\n";
    }
    refused(rows + "1,2,5ms,,\n", "expected at most 64 MiB");
    std::string places = EDGES;
    std::string links = EDGES;
    for (int i = 0; i < 1200; ++i)
    {
        places += "hub,p" + std::to_string(i) + ",1ms,,\n";
    }
    for (int from = 0; from < 300; ++from)
    {
        for (int to = 0; to < 300; ++to)
        {
            links += "p" + std::to_string(from) + ",p" + std::to_string(300 + to) + ",1ms,,\n";
        }
    }
    refused(places, "too many names, expected at most 1000");
    refused(links, "too many links, expected at most 50000");
}

TEST(TopologyFiles, MayHaveCommentsBlankLinesAndTheLineEndsOfOtherSystems)
{
    const auto file = Parse(
        "\xef\xbb\xbf# mine\r\nfrom, to, delay, rate, loss\r\n\r\n"
        " 1 ,\t2, 5ms ,10Mbps,0.1 # a link\r\nserver-2,north,2500us,,\r\nnorth,south,0,,\r\n");
    EXPECT_EQ(file.form, TopologyFile::Form::EDGES);
    EXPECT_EQ(file.places, (std::vector<std::string>{"1", "2", "north", "south"}));
    ASSERT_EQ(file.edges.size(), 6U) << "both directions";
    EXPECT_EQ(file.edges[0].delay, MilliSeconds(5));
    EXPECT_EQ(file.edges[0].rate->GetBitRate(), 10000000U);
    EXPECT_EQ(file.edges[1].loss, 0.1);
    EXPECT_EQ(file.edges[3].delay, MicroSeconds(2500));
    EXPECT_FALSE(file.edges[3].rate);
    EXPECT_EQ(file.edges[4].delay, Time(0)) << "which needs no unit";
}

TEST(TopologyFiles, MeanTheSameInEveryFormInWhichPeopleHaveThem)
{
    const std::string links[] = {
        EDGES + "1,core,5ms,10Mbps,0.01\n2,core,0.5ms,,\n",
        "FROM,To,delay,rate,loss\n1,core,5 ms,10 Mbit/s,1%\n2,core,500 \xc2\xb5s\n",
        "loss;to;from;rate;delay;note\n0,01;core;1;10mbps;5ms;fast\n;core;2;;0,5ms;\n",
        "from,to,delay (ms),rate_mbps,loss [%]\n1,core,5,10,1\n2,core,0.5,,\n",
        ",from,to,delay,rate,loss\n0,1,core,5ms,10Mbps,0.01\n1,2,core,0.5ms,,\n",
        EDGES + "1,core,5ms,10Mbps,0.01 # fast\n2,core,0.5ms # slow, but cheap\n",
        "# " + EDGES + "1,core,5ms,10Mbps,0.01\n2,core,0.5ms,,\n",
        EDGES + "1.000000e+00,core,5ms,10Mbps,0.01\n2E+00,core,0.5ms,,\n",
        EDGES + "Server-1,core,5ms,10Mbps,0.01\n2,core,0.5ms,,\n",
    };
    for (const std::string& text : links)
    {
        const auto file = Parse(text);
        ASSERT_EQ(file.form, TopologyFile::Form::EDGES) << text;
        ASSERT_EQ(file.edges.size(), 4U) << text;
        EXPECT_EQ(file.places, (std::vector<std::string>{"1", "core", "2"})) << text;
        EXPECT_EQ(file.edges[0].delay, MilliSeconds(5)) << text;
        EXPECT_EQ(file.edges[0].rate->GetBitRate(), 10000000U) << text;
        EXPECT_DOUBLE_EQ(file.edges[0].loss, 0.01) << text;
        EXPECT_EQ(file.edges[3].delay, MicroSeconds(500)) << text;
    }
    const std::string matrices[] = {
        MATRIX + "a,0,1.5\nb,2,0\n",
        "MS,One-Way,a,b\nA,0,1.5\nB,2,0\n",
        "ms;one-way;a;b;\na;0;1,5;\nb;2;0;\n",
        "ms,one-way,a,b\na,,0,1.5\nb,,2,0\n",
        "ms\tone-way\ta\tb\nb\t2 ms\tN/A\na\t-\t1500us\n",
        "ms,one-way,a,b\na,#N/A,1.5\nb,2,#NV\n",
        "ms,one-way,a,b\na,0,1.5 # the way there\nb,2,0 # slower, and back\n",
        "ms,one-way,a,b,note\na,0,1.5,fast\nb,2,0,\n",
        "ms,one-way,a,b,note\na,0,1.5,,fast\nb,2,0,,\n",
        "ms,one-way,note,a,b\na,fast,0,1.5\nb,slow,2,0\n",
        "ms,one-way,a,b,Average\na,0,1.5,0.75\nb,2,0,1\n",
    };
    for (const std::string& text : matrices)
    {
        const auto file = Parse(text);
        ASSERT_EQ(file.form, TopologyFile::Form::MATRIX) << text;
        EXPECT_EQ(file.delays,
                  (std::vector<Time>{Time(0), MicroSeconds(1500), MilliSeconds(2), Time(0)}))
            << text;
        EXPECT_TRUE(file.gaps.empty()) << text;
    }
}

TEST(TopologyFiles, MayWriteServersWithADecimalPoint)
{
    EXPECT_EQ(Parse(EDGES + "1.0,2.0,5ms,,\n", 2).places, (std::vector<std::string>{"1", "2"}));
    EXPECT_FALSE(Parse(EDGES + "1.0,1.1,5ms,,\n", 2).NamesHosts()) << "a rack and a slot";
    EXPECT_THROW(Parse(EDGES + "1,2,5ms,,\n1.0,2,5ms,,\n", 2), std::invalid_argument);
}

TEST(TopologyFiles, HaveANoteIfServersShareThePlacesOfATrace)
{
    const auto notesWith = [](uint32_t servers) {
        std::istringstream in("time,from,to,delay,loss\n0,a,b,5ms,\n0,a,c,6ms,\n");
        return ParseTopologyFile(in, "trace.csv", servers).notes;
    };
    EXPECT_EQ(notesWith(3), std::vector<std::string>{});
    EXPECT_EQ(notesWith(4),
              std::vector<std::string>{
                  "4 servers share 3 places, and get a steady 0.1 ms within a place"});
}

TEST(TopologyFiles, HaveNoPlaceForTheAveragesOfASpreadsheet)
{
    const auto file = Parse("ms,one-way,a,b,Average\na,,5,5\nb,7,,7\nAverage,7,5,6\n");
    EXPECT_EQ(file.places, (std::vector<std::string>{"a", "b"}));
}

TEST(TopologyFiles, TellPlacesApartByTheirLetterCaseWhereTheHeaderDoes)
{
    const auto file = Parse("ms,one-way,a,A\na,,5\nA,7,\n");
    EXPECT_EQ(file.places, (std::vector<std::string>{"a", "A"}));
    EXPECT_EQ(file.delays[1], MilliSeconds(5));
    EXPECT_EQ(file.delays[2], MilliSeconds(7));
}

TEST(TopologyFiles, NameAPlaceInAnyLetterCaseWithAnyBlanksAndInEitherFormOfUnicode)
{
    const auto cases =
        Parse(EDGES + "Z\u00fcrich,Oslo,5ms,,\nRome,Z\u00dcRICH,5ms,,\nOSLO,Rome,5ms,,\n");
    EXPECT_EQ(cases.places, (std::vector<std::string>{"Z\u00fcrich", "Oslo", "Rome"}));
    EXPECT_EQ(cases.alike, "Z\u00fcrich and Z\u00dcRICH");

    const auto blanks = Parse(EDGES + "Blue Hill,Oslo,5ms,,\nRome,Blue  Hill,5ms,,\n"
                                      "Blue\u00a0Hill,Rome,5ms,,\n");
    EXPECT_EQ(blanks.places, (std::vector<std::string>{"Blue Hill", "Oslo", "Rome"}));

    const std::string composed = "Orl\u00e9ans";
    const std::string decomposed = "Orle\u0301ans";
    const auto links = Parse(EDGES + composed + ",Oslo,5ms,,\nRome," + decomposed + ",5ms,,\n");
    EXPECT_EQ(links.places, (std::vector<std::string>{composed, "Oslo", "Rome"}));
    const auto matrix = Parse("ms,rtt," + decomposed + ",b\n" + composed + ",0,1\nb,1,0\n");
    EXPECT_EQ(matrix.places, (std::vector<std::string>{composed, "b"}));
}

TEST(TopologyFiles, WithRoundTripsAreHalvedAndGapsNamed)
{
    const auto file = Parse("us,rtt,a,b,c\nc,-,40,0\nb,500,7,60\na,,300,2000\n");
    ASSERT_EQ(file.form, TopologyFile::Form::MATRIX);
    const std::vector<Time> expected{MicroSeconds(0),
                                     MicroSeconds(150),
                                     MicroSeconds(1000),
                                     MicroSeconds(250),
                                     NanoSeconds(3500),
                                     MicroSeconds(30),
                                     MicroSeconds(1000),
                                     MicroSeconds(20),
                                     MicroSeconds(0)};
    EXPECT_EQ(file.delays, expected);
    EXPECT_EQ(file.gaps, std::vector<std::string>{"c > a"});
}

TEST(TopologyFiles, BrokenAnywhereAreReadOrRefusedButNeverCrash)
{
    const std::string good[] = {EDGES + "1,2,5ms,10Mbps,0.1\n2,x,1ms,,\n",
                                "ms,one-way,a,b,c\na,0,1,2\nb,1,0,3\nc,2.5,-,0\n",
                                TRACE + "0,a,b,5ms,\n1,a,b,,1\n0.5,b,a,7ms,0.1\n"};
    const std::string bytes = std::string("\0,\n-.#9eE\r\xff ", 12);
    int refused = 0;
    int read = 0;
    for (const auto& text : good)
    {
        for (std::size_t at = 0; at < text.size(); ++at)
        {
            for (const char byte : bytes)
            {
                std::string broken = text;
                broken[at] = byte;
                for (const std::string& each :
                     {broken, text.substr(0, at) + byte + text.substr(at)})
                {
                    try
                    {
                        const auto file = Parse(each, 2);
                        ++read;
                        ASSERT_GE(file.places.size(), 2U);
                    }
                    catch (const std::exception& error)
                    {
                        ++refused;
                        const std::string message = error.what();
                        ASSERT_TRUE(message.rfind("net.csv:", 0) == 0 ||
                                    message.rfind("net.csv is not UTF-8 text: ", 0) == 0)
                            << message;
                    }
                }
            }
        }
    }
    EXPECT_GT(refused, 500);
    EXPECT_GT(read, 100);
}

} // namespace
} // namespace nctest
