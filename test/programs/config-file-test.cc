// SPDX-License-Identifier: MIT
// Configuration files as people, editors and ns-3's ConfigStore write them.
#include "programs/options/program.h"
#include "support/temporary-folder.h"

#include <boost/program_options.hpp>
#include <fstream>
#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

namespace po = boost::program_options;

namespace
{

class ConfigFile : public testing::Test
{
  protected:
    /** @return the options that a file sets, each as NAME=VALUE; or what is said about it */
    std::string Read(const std::string& text, bool allowUnknown = true) const
    {
        const std::string path = m_folder / "c.ini";
        std::ofstream(path, std::ios::binary) << text;
        po::options_description options;
        options.add_options()("config", po::value<std::string>(), "")(
            "nodes",
            po::value<std::string>(),
            "")("fault", po::value<std::vector<std::string>>()->composing(), "")("evidence",
                                                                                 po::bool_switch(),
                                                                                 "");
        std::string argument = "--config=" + path;
        std::string program = "program";
        char* arguments[] = {program.data(), argument.data()};
        std::vector<std::string> unknown;
        try
        {
            const auto values =
                ParseOptions(2, arguments, options, allowUnknown ? &unknown : nullptr);
            std::string all =
                values.count("nodes") ? "nodes=" + values["nodes"].as<std::string>() : "";
            all += values["evidence"].as<bool>() ? " evidence" : "";
            if (values.count("fault"))
            {
                for (const auto& fault : values["fault"].as<std::vector<std::string>>())
                {
                    all += " fault=" + fault;
                }
            }
            for (const std::string& option : unknown)
            {
                all += " " + option;
            }
            return all;
        }
        catch (const std::runtime_error& error)
        {
            const std::string what = error.what();
            const std::size_t at = what.find("c.ini");
            return at == std::string::npos ? what : what.substr(at);
        }
    }

    const nctest::TemporaryFolder m_folder;
};

} // namespace

TEST_F(ConfigFile, MeansTheSameHoweverItIsWritten)
{
    const std::pair<const char*, std::string> forms[] = {
        {"plain", "nodes = 3\nfault = a\nfault = b\n"},
        {"CR", "# a run\rnodes = 3\rfault = a\rfault = b"},
        {"CR LF", "nodes = 3\r\nfault = a\r\nfault = b\r\n"},
        {"byte-order mark", "\xef\xbb\xbfnodes = 3\nfault = a\nfault = b\n"},
        {"a section and comments",
         "[scenario]\n; few\nnodes = 3 ; or 5\nfault = a # first\nfault = b\n"},
        {"hard blanks",
         "nodes\u00a0=\u00a03\u00a0;\u00a0few\nfault = a\u00a0\u00a0# first\nfault = b\n"},
        {"quotes", "nodes = \"3\"\nfault = 'a'\nfault = \"b\"\n"},
        {"capitals and dashes", "Nodes = 3\n--fault=a\nFAULT=b\n"},
    };
    for (const auto& [form, text] : forms)
    {
        EXPECT_EQ(Read(text), "nodes=3 fault=a fault=b") << form;
    }
}

TEST_F(ConfigFile, KeepsWhatIsInQuotesAndWhatStandsWithinWords)
{
    EXPECT_EQ(Read("fault = \"a # b\"\nfault = x;y\n"), " fault=a # b fault=x;y");
}

TEST_F(ConfigFile, SetsSwitches)
{
    EXPECT_EQ(Read("evidence = true\n"), " evidence");
    EXPECT_EQ(Read("evidence = false\n"), "");
}

TEST_F(ConfigFile, MayComeFromNs3sConfigStore)
{
    EXPECT_EQ(Read("default ns3::RaftApplication::PreVote \"false\"\nglobal RngRun \"3\"\n"),
              " --ns3::RaftApplication::PreVote=false --RngRun=3");
}

TEST_F(ConfigFile, MayBeTheSummaryOfARun)
{
    const std::string summary = R"({
  "options": {"nodes": "3", "fault": ["a", "b"]},
  "seed": {"RngRun": 7}
})";
    for (const std::string& text : {summary, "\n" + summary, "\xef\xbb\xbf" + summary})
    {
        EXPECT_EQ(Read(text), "nodes=3 fault=a fault=b --RngRun=7") << text;
    }
}

TEST_F(ConfigFile, IsRefusedInALineThatNamesTheCause)
{
    EXPECT_EQ(Read("# f\xfcr alle\nnodes = 3\n"),
              "c.ini is not UTF-8 text: convert it with iconv -f ENCODING -t UTF-8, where ENCODING "
              "may be UTF-16 or WINDOWS-1252");
    EXPECT_EQ(Read("nodes = 3\nfault a\n"), "c.ini:2: 'fault a': expected a line NAME=VALUE");
    EXPECT_EQ(Read("[a]\nnodes = 3\n[b]\nnodes = 5\n"),
              "c.ini:3: a section [b] below other options: expected the options of one run");
    EXPECT_EQ(Read("leaders = 3\n", false),
              "c.ini: unknown option 'leaders': expected lines NAME=VALUE with options as --help "
              "lists them");
}

} // namespace ns3
