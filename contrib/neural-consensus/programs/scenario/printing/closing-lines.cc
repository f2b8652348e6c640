// SPDX-License-Identifier: MIT
#include "closing-lines.h"

#include "model/detector/neural/shipped-file.h"

#include <iostream>
#include <unistd.h>

namespace ns3
{

bool
PrintsBrief(const ScenarioOptions& options)
{
    return !options.verbose && (options.brief || isatty(STDOUT_FILENO) == 1);
}

void
PrintPaths(const std::string& folder, bool hasReport, bool hasCaptures)
{
    if (!folder.empty())
    {
        std::cout << "\nFiles:    " << folder << '\n';
    }
    if (hasReport)
    {
        std::cout << "Report:   " << folder << "/report.html\n";
    }
    if (hasCaptures)
    {
        std::cout << "Captures: " << folder
                  << "/pcap, for Wireshark with the plugin of doc/how-to/captures.md\n";
    }
}

void
PrintHowToOpen(const std::string& folder, bool hasReport, bool hasCaptures)
{
    if (hasCaptures)
    {
        std::cout << "\nCaptures with their messages: wireshark -X lua_script:"
                  << neural::ShippedFile("wireshark/neural-consensus.lua") << ' ' << folder
                  << "/pcap/server-1-0.pcap\n";
    }
    if (hasReport)
    {
        std::cout << "\nReport for the browser: " << folder << "/report.html\n";
    }
}

} // namespace ns3
