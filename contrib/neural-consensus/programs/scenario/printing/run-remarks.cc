// SPDX-License-Identifier: MIT
#include "run-remarks.h"

#include "client-text.h"
#include "congestion-text.h"
#include "model/detector/forecast/false-positive-cost.h"
#include "plain-words.h"
#include "real-time-summary.h"
#include "run-notes.h"

#include <algorithm>

namespace ns3
{

namespace
{

std::vector<std::string>
NotesOnSlowness(const RunSummary& summary)
{
    const RunSetting& setting = summary.GetSetting();
    if (!setting.fullBus.empty())
    {
        return {setting.fullBus};
    }
    const std::vector<IncidentTable>& tables = summary.GetIncidents();
    const auto hasCongested = [](const IncidentTable& each) {
        return CountsOf(each).congested > 0;
    };
    return NotesOnCongestion(setting.congestion, std::ranges::any_of(tables, hasCongested));
}

} // namespace

std::vector<std::string>
Notes(const RunSummary& summary, Floors floors)
{
    const ClusterOutages* outages = summary.GetOutagesOfLeaders();
    std::vector<std::string> notes = NotesOn(summary.GetRecord(),
                                             summary.GetLog(),
                                             summary.GetQos().GetSpan(),
                                             summary.GetSetting(),
                                             summary.GetClients(),
                                             outages);
    if (const std::string worst = NoteOnWorstClient(summary.GetEachClient()); !worst.empty())
    {
        notes.push_back(worst);
    }
    const std::vector<std::string> ofNetwork = NotesOnSlowness(summary);
    notes.insert(notes.begin(), ofNetwork.begin(), ofNetwork.end());
    notes.insert(notes.begin(),
                 summary.GetSetting().notes.begin(),
                 summary.GetSetting().notes.end());
    if (floors == Floors::NOTED && outages != nullptr)
    {
        const auto ofFloors = NotesOnFloors(summary.GetRecord(),
                                            summary.GetQos().GetSpan(),
                                            summary.GetSetting(),
                                            *outages);
        notes.insert(notes.end(), ofFloors.begin(), ofFloors.end());
    }
    const bool isEarly =
        !summary.GetFaults().empty() &&
        summary.GetFaults().front().fault.span.start < forecast::FalsePositiveCost::YOUTH;
    const auto learns = [](const auto& each) {
        return each.second.detector.decider == neural::Decider::FORECAST;
    };
    if (isEarly && !summary.GetSetting().warmUpHint.empty() &&
        std::ranges::any_of(summary.GetModels(), learns))
    {
        notes.push_back("The neural detector was still learning the network at the first fault. "
                        "For a cluster that has run for a while, use " +
                        summary.GetSetting().warmUpHint);
    }
    return notes;
}

std::vector<std::string>
Remarks(const RunSummary& summary, const std::vector<std::string>& notes)
{
    std::vector<std::string> remarks;
    if (const std::size_t partitions = summary.GetPartitions().size(); partitions > 0)
    {
        remarks.push_back("Network: " + Counted(partitions, "partition", "partitions") +
                          " that no fault injected, in which servers had no path to each other");
    }
    if (!summary.GetRecord().lateness.empty())
    {
        remarks.push_back(TellRealTime(summary.GetRecord()));
    }
    for (const auto& [operation, done, failure] : summary.GetSetting().operations)
    {
        if (!done)
        {
            remarks.push_back("Not done: " + ToString(operation) + " (" +
                              (failure.empty() ? "not before the end of the run" : failure) + ")");
        }
    }
    for (const std::string& note : notes)
    {
        remarks.push_back("Note: " + note);
    }
    return remarks;
}

} // namespace ns3
