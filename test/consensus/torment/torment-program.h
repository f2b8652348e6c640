#ifndef TORMENT_PROGRAM_H
#define TORMENT_PROGRAM_H

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace nctest
{

/** What became of one seed of a randomised test. */
struct SeedResult
{
    std::string failure;                                 //!< one line, "" if all is well
    std::string plan;                                    //!< what the seed drew, one line
    std::vector<std::pair<std::string, uint64_t>> tally; //!< the same names for each seed
    std::vector<std::string> transcript;                 //!< where asked for
};

/**
 * A program that runs a randomised test over many seeds.
 * @param argc of main()
 * @param argv of main()
 * @param name of the program
 * @param about what it does, for --help
 * @param run runs one seed, with a transcript or without
 * @return exit status: 0 if no seed failed, 1 if one did, 2 for a wrong option
 */
int RunTormentProgram(int argc,
                      char* argv[],
                      const std::string& name,
                      const std::string& about,
                      const std::function<SeedResult(uint64_t seed, bool transcript)>& run);

} // namespace nctest

#endif /* TORMENT_PROGRAM_H */
