// SPDX-License-Identifier: MIT
#ifndef RUN_REMARKS_H
#define RUN_REMARKS_H

#include "programs/scenario/figures/run-summary.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{

/** Whether notes explain the floors of figures that only the verbose form and files have. */
enum class Floors : uint8_t
{
    NOTED,
    LEFT_OUT
};

/** @return all notes of a run */
std::vector<std::string> Notes(const RunSummary& summary, Floors floors = Floors::NOTED);

/** @return the lines on what else a reader has to know, which end with the notes */
std::vector<std::string> Remarks(const RunSummary& summary, const std::vector<std::string>& notes);

} // namespace ns3

#endif /* RUN_REMARKS_H */
