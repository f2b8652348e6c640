#ifndef EXAMPLE_OUTPUT_H
#define EXAMPLE_OUTPUT_H

#include "support/temporary-folder.h"

#include <cstdlib>
#include <gtest/gtest.h>
#include <regex>
#include <sstream>
#include <string>
#include <vector>

namespace nctest
{

/** An example, how each of its lines looks, and what some of them have to say. */
struct Example
{
    std::string name;
    std::string line;
    std::vector<std::string> says;
};

inline void
PrintTo(const Example& example, std::ostream* out)
{
    *out << example.name;
}

/** The examples that run without anything given to them. */
inline const std::vector<Example>&
Examples()
{
    static const std::string AT = "\\+[0-9.]+ms: ";
    static const std::vector<Example> examples{
        {"first-cluster",
         AT + "(server [1-5] leads term [1-9] \\(.+\\)|(put|get) k[0-9]+ = '.*' took .+ms)",
         {"leads term 1", "put ", "get "}},
        {"losing-the-leader",
         AT + "(server [1-5] is (follower|pre-candidate|candidate|leader) in term [0-9]: .+"
              "|host-crash of server [1-5] (starts|ends))",
         {"is leader in term 1", "host-crash of server", "is leader in term 2"}},
        {"attaching-a-detector",
         AT + "(phi-gaussian|fixed-timeout) at server [12] (suspects|trusts) server 3",
         {"fixed-timeout at server 1 suspects", "phi-gaussian at server 2 trusts"}},
        {"a-fault-of-your-own",
         AT + "(server [45] refuses its vote to server [1-5]|server [1-3] leads term [1-9])",
         {"refuses", "leads"}},
        {"an-election-policy-of-your-own",
         AT + "server [1-4] is (pre-candidate|candidate|leader) in term [0-9]: .+",
         {"nobody hears the leader", "is leader in term 2"}}};
    return examples;
}

/** Runs a program, which has to succeed. @return what it prints */
inline std::string
OutputOf(const std::string& command)
{
    const TemporaryFolder folder;
    const int status = std::system((command + " >" + (folder / "out") + " 2>&1").c_str());
    std::string output = ReadAll(folder / "out");
    EXPECT_EQ(status, 0) << command << ": " << output;
    return output;
}

/** Checks what an example printed. */
inline void
ExpectOutput(const Example& example, const std::string& output)
{
    std::istringstream lines(output);
    const std::regex form(example.line);
    for (std::string line; std::getline(lines, line);)
    {
        EXPECT_TRUE(std::regex_match(line, form)) << line;
    }
    for (const std::string& part : example.says)
    {
        EXPECT_NE(output.find(part), std::string::npos) << "no line says '" << part << "'";
    }
}

} // namespace nctest

#endif /* EXAMPLE_OUTPUT_H */
