#ifndef PROGRAM_H
#define PROGRAM_H

#include <cstdint>
#include <exception>
#include <functional>
#include <iosfwd>
#include <map>
#include <string>
#include <vector>

namespace boost::program_options
{
class options_description;
class variables_map;
} // namespace boost::program_options

/**
 * @file
 * What all programs of the project do alike: errors in one line, and options from the command line
 * and from an INI file.
 */
namespace ns3
{

struct StoredRun; // config-file.h

/** Exit status for what the user can put right: a bad option, a missing file, a full disk. */
constexpr int EXIT_USER_ERROR = 2;

/** Ends a program that was asked for its version. RunProgram() prints it. */
struct VersionAsked
{
};

/** Ends a program that got --PrintHelp. RunProgram() prints the text. */
struct HelpAsked
{
    std::string text;
};

/** @return the message of an exception, in words also where memory has run out */
const char* CauseOf(const std::exception& error);

/**
 * Runs the body of a program. An exception, or a standard output that can't be written, ends it
 * with one line on stderr, `name: message`, and EXIT_USER_ERROR. Either way ns-3's simulator and
 * the events that it still holds are destroyed.
 * @param name of the program
 * @param body all that it does
 * @param memoryHint follows the words "out of memory"
 * @return what main() returns
 */
int RunProgram(const char* name, const std::function<int()>& body, const char* memoryHint = "");

/** The values that the command line itself gives to each option or attribute, by its name. */
using TypedOptions = std::map<std::string, std::vector<std::string>>;

/**
 * Reads options from the command line and, where `--config=FILE` is given and an option of that
 * name is described, from an INI file with the same names. FILE may also be one that came with the
 * module, such as `configs/scenarios/leader-crash.ini`. The command line wins; names are never
 * guessed from a prefix. The command line may also have the forms of ns3-command-line.h.
 *
 * @param argc as in main()
 * @param argv as in main()
 * @param options described by the program; notifiers have run on return
 * @param unknown where given, takes what is not described, as `--name=value` or as it stood, from
 *        a preset, the file and the command line in turn; where null, such a thing is an error
 * @param typed where given, takes what stands on the command line. A stored file has to keep
 *        running, so some settings are refused only there.
 * @param stored where given, is filled in if FILE is the summary of a run
 * @return the values
 * @throws std::runtime_error in one line; what a notifier throws goes through
 */
boost::program_options::variables_map ParseOptions(
    int argc,
    char* argv[],
    const boost::program_options::options_description& options,
    std::vector<std::string>* unknown = nullptr,
    TypedOptions* typed = nullptr,
    StoredRun* stored = nullptr);

/**
 * @param name of the program
 * @param options described by it
 * @return an INI file for `--config` with every option, its help and its default, all of them
 *         commented out, so that a file as it comes changes nothing
 */
std::string WriteConfig(const std::string& name,
                        const boost::program_options::options_description& options);

/**
 * A whole number as the value of an option. Read into an unsigned type, `-1` would silently become
 * the largest number; here it is an error.
 */
struct WholeNumber
{
    uint64_t value{0};
};

std::istream& operator>>(std::istream& in, WholeNumber& number);
std::ostream& operator<<(std::ostream& out, const WholeNumber& number);

} // namespace ns3

#endif /* PROGRAM_H */
