// SPDX-License-Identifier: MIT
#include "true-state.h"

#include "model/codec/csv-table.h"

#include <filesystem>

namespace ns3::neural
{

std::optional<std::vector<TrueState>>
ReadTrueStates(const std::string& folder)
{
    const std::filesystem::path path = std::filesystem::path(folder) / "states.csv";
    if (!exists(path))
    {
        return std::nullopt;
    }
    codec::CsvTable table(path, {"start_s", "end_s", "state", "server", "peer", "origin"});
    const auto timeIn = [&table](std::size_t column) {
        constexpr double LATEST_S = 1e9;
        return std::chrono::round<std::chrono::nanoseconds>(
            std::chrono::duration<double>(table.Number<double>(column, 0, LATEST_S)));
    };
    std::vector<TrueState> states;
    while (table.Next())
    {
        states.push_back({timeIn(0),
                          timeIn(1),
                          std::string(table.Cell(2)),
                          table.Number<uint32_t>(3),
                          table.Number<uint32_t>(4),
                          std::string(table.Cell(5))});
    }
    return states;
}

} // namespace ns3::neural
