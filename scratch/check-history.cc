// Checks what clients saw of the key-value store for linearizability: whether every answer could
// have come from one store that takes one operation after the other.
//
//   check-history results/first/history.ndjson

#include "model/consensus/store/linearizability.h"
#include "programs/files/history-reader.h"
#include "programs/options/program.h"

#include <algorithm>
#include <boost/program_options.hpp>
#include <cstddef>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

namespace
{

using namespace ns3;
namespace po = boost::program_options;

constexpr int EXIT_VIOLATION = 1;
constexpr int EXIT_UNCHECKED = 2; // nothing in it could have been wrong

po::options_description
Describe()
{
    po::options_description all(
        "Usage: check-history FILE...\n"
        "Checks for each FILE, a history.ndjson of consensus-scenario, whether what the clients\n"
        "saw is linearizable: whether every read returned what was written last if each operation\n"
        "took effect at one moment between its call and its return. A put of unknown outcome may\n"
        "take effect at any later moment or never. Prints for each file the number of operations,\n"
        "how many of them have an unknown outcome, and the verdict; for a violation also\n"
        "FILE:LINE of the read that revealed it, and the operations in conflict.\n\n"
        "A line of FILE is one operation:\n"
        "  {\"client\":1,\"op\":\"put\",\"key\":\"k\",\"value\":\"v\",\"call\":1.25,\"ret\":1.31}\n"
        "op is put or get; call and ret are seconds, ret is -1 or null where the outcome is\n"
        "unknown; no value is put to a key twice, and none is empty, since a missing key reads as\n"
        "\"\". gzip may have compressed FILE.\n\n"
        "Exit status: 0 where all files are linearizable, 1 where one is not, 2 for bad input or\n"
        "where no operation of a file has an answer, so that nothing was checked\n\n"
        "Options",
        100);
    all.add_options()("help,h", "show this help and exit; --version shows the version");
    return all;
}

void
CheckNames(const std::vector<std::string>& files)
{
    for (const std::string& file : files)
    {
        if (file.starts_with('-'))
        {
            throw std::invalid_argument("unrecognised option '" + file +
                                        "': expected files, see --help");
        }
    }
    if (files.empty())
    {
        throw std::invalid_argument("no file given: expected one history.ndjson at least, see "
                                    "--help");
    }
}

/** Prints the verdict on one file and returns the exit status for it. */
int
CheckFile(const std::string& path)
{
    std::vector<std::size_t> lines;
    const std::vector<store::HistoryOperation> history = ReadHistory(path, &lines);
    const auto answered = std::ranges::count_if(history, [](const auto& operation) {
        return operation.ret.has_value();
    });
    const auto violation = store::CheckLinearizability(history).violation;
    std::cout << path << ": " << history.size()
              << (history.size() == 1 ? " operation, " : " operations, ")
              << static_cast<std::ptrdiff_t>(history.size()) - answered << " of unknown outcome: "
              << (answered == 0 ? "nothing to check, expected an operation with an answer"
                  : violation   ? "not linearizable"
                                : "linearizable")
              << std::endl;
    if (violation)
    {
        std::cout << path << ":" << lines[violation->operation] << ": " << violation->explanation
                  << std::endl;
    }
    return answered == 0 ? EXIT_UNCHECKED : violation ? EXIT_VIOLATION : 0;
}

int
CheckHistory(int argc, char* argv[])
{
    const po::options_description described = Describe();
    std::vector<std::string> files;
    if (ParseOptions(argc, argv, described, &files).count("help"))
    {
        std::cout << described;
        return 0;
    }
    CheckNames(files);
    int status = 0;
    for (const std::string& file : files)
    {
        const int next = CheckFile(file);
        status = status == 0 || next == EXIT_VIOLATION ? next : status; // which weighs most
    }
    return status;
}

} // namespace

int
main(int argc, char* argv[])
{
    return ns3::RunProgram("check-history", [&] { return CheckHistory(argc, argv); });
}
