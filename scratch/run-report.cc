// SPDX-License-Identifier: MIT
// Writes a page for the browser that shows a run, two runs side by side, or a study
// (doc/reference/report.md).
//
//   run-report results/first

#include "programs/files/run-folder.h"
#include "programs/options/program.h"
#include "programs/options/taken-files.h"
#include "programs/report/report-page.h"

#include <boost/program_options.hpp>
#include <filesystem>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

namespace
{

using namespace ns3;
namespace po = boost::program_options;

} // namespace

int
main(int argc, char* argv[])
{
    return RunProgram("run-report", [&] {
        std::vector<std::string> folders;
        std::string out;
        po::options_description options(
            "Usage: run-report DIR [DIR] [--out=FILE]\n"
            "Writes a page that shows a run of consensus-scenario in a browser, offline, or two\n"
            "runs side by side. DIR is what was given to consensus-scenario as --out, or the "
            "folder\n"
            "of a study or sweep: then the page has its pictures and tables, and leads to its "
            "runs.\n"
            "If the run had --report, or --heartbeat-trace and --replication-trace, the page also\n"
            "shows heartbeats and the replication of each operation.\n\n"
            "Options",
            100);
        options.add_options()("help,h", "show this help and exit")("version",
                                                                   "show the version and exit")(
            "out",
            po::value(&out)->value_name("FILE"),
            "file to write (default: report.html in the first DIR, for two comparison.html)");
        po::options_description all;
        all.add(options).add_options()("folder", po::value(&folders));
        po::positional_options_description positions;
        positions.add("folder", -1);
        po::variables_map values;
        po::store(po::command_line_parser(argc, argv).options(all).positional(positions).run(),
                  values);
        po::notify(values);
        if (values.contains("version"))
        {
            throw ns3::VersionAsked();
        }
        if (values.contains("help"))
        {
            std::cout << options;
            return 0;
        }
        if (folders.empty() || folders.size() > 2)
        {
            throw std::invalid_argument("expected the folder of a run, or of two, see --help");
        }
        if (out.empty())
        {
            out = folders.front() + (folders.size() == 1 ? "/report.html" : "/comparison.html");
            if (std::filesystem::is_regular_file(out) && !IsDrawn(out))
            {
                throw std::runtime_error(
                    out + " is in the way, and run-report did not write it: expected --out=FILE");
            }
        }
        RefuseFileOfRun(out);
        TakenFiles files;
        files.Read(folders, {".csv", ".png"});
        files.Write("out", out);
        if (folders.size() == 1 && !std::filesystem::exists(folders.front() + "/summary.json"))
        {
            WriteStudyReport(folders.front(), out);
        }
        else
        {
            WriteReport(folders, out);
        }
        std::cout << out << '\n';
        return 0;
    });
}
