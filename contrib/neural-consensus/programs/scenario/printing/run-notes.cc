// SPDX-License-Identifier: MIT
#include "run-notes.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace ns3
{

namespace
{

std::string
InSeconds(Time time, int digits = 3)
{
    return Format("{:.{}g} s", time.GetSeconds(), digits);
}

std::string
WhyNoLeader(const faults::FaultLog& log, const RunSpan& span, const RunSetting& setting)
{
    const Time least = setting.electionTimeoutMin.value_or(Seconds(1));
    const Time most = setting.electionTimeoutMax.value_or(2 * least);
    if (std::ranges::any_of(log.faults, std::mem_fn(&faults::FaultRecord::ofNetwork)))
    {
        return "the network had no path between servers, see faults.csv";
    }
    if (!setting.fullBus.empty())
    {
        return "the full bus";
    }
    if (setting.roundTrip >= least)
    {
        return "a round trip takes up to " + InSeconds(setting.roundTrip) +
               ", which is longer than the timeout. A bare number is seconds: "
               "--link-delay=20 is 20 s, not 20ms";
    }
    if (span.end - span.begin < most + most / 2)
    {
        return "the run (--duration) is too short for timeouts of up to " + InSeconds(most) +
               ". A bare number is seconds";
    }
    if (least == most)
    {
        return "all servers have the same election timeout, so their votes split";
    }
    const std::string options =
        setting.hasDistance ? "--distance and --loss" : "--loss and --link-rate";
    return (setting.errorModel.empty() ? "" : setting.errorModel + ", or ") +
           (log.faults.empty() ? "no majority could exchange votes, see " + options
                               : "the faults may have left no majority that can exchange votes");
}

/** `expected` is the share of requests that are answered in spite of the faults, at least. */
void
NoteErrorModel(const RunSetting& setting,
               const ClientFigures& clients,
               double expected,
               std::vector<std::string>& notes)
{
    const bool hasNoAnswer = clients.operations > 0 && clients.answered == 0;
    if (!setting.errorModel.empty() &&
        (hasNoAnswer || clients.availability.value_or(1) < expected - 0.05))
    {
        notes.push_back("Likely cause of the unanswered requests: " + setting.errorModel +
                        ", or other losses of the network");
    }
}

void
NoteShortTimeout(const RunSetting& setting,
                 const ClientFigures& clients,
                 std::vector<std::string>& notes)
{
    if (setting.clientTimeout.value_or(Time::Max()) < setting.healthyWait &&
        clients.availability.value_or(1) < 1)
    {
        notes.push_back("Clients give a request up after " + InSeconds(*setting.clientTimeout) +
                        ", but it may need " + InSeconds(setting.healthyWait) +
                        " without any fault. That lowers their availability: see "
                        "--ns3::RaftClientApplication::Timeout");
    }
}

void
NoteFailedTransfers(const std::vector<FailedTransferRecord>& failed,
                    std::vector<std::string>& notes)
{
    if (failed.empty())
    {
        return;
    }
    const auto stepDowns =
        std::ranges::count_if(failed, std::mem_fn(&FailedTransferRecord::stepsDown));
    notes.push_back(
        "Leadership transfers failed, and writes waited for them. In this run: " +
        Counted(failed.size(), "failed transfer", "failed transfers") + ", the first by server " +
        std::to_string(failed.front().leader) + " at " + InSeconds(failed.front().time, 4) + "; " +
        (stepDowns == 0 ? "no leader" : Counted(stepDowns, "leader", "leaders")) + " stepped down");
}

/** @return whether a request waited for its client's retry, and a new leader was there sooner */
bool
WaitedForRetry(const RunRecord& record, const faults::Failover& failover, const RunSetting& setting)
{
    if (!setting.retryTimeout || ToTime(failover.Length()) >= *setting.retryTimeout)
    {
        return false;
    }
    const Nanos retry = ToNanos(*setting.retryTimeout);
    const faults::Span span{failover.start, failover.start + retry};
    bool waited = false;
    record.requests.ForEach([&](const RequestRecord& request) {
        waited = waited || (span.Contains(request.call) && request.waited >= retry);
    });
    return waited;
}

/** @return about the longest gap that writes at random moments leave, if there are any requests */
std::optional<Time>
LongestGapOfWrites(const RunRecord& record, const RunSpan& span)
{
    double writes = 0;
    Time first = span.end;
    record.requests.ForEach([&](const RequestRecord& request) {
        writes += request.isWrite ? 1 : 0;
        first = std::min(first, ToTime(request.call));
    });
    if (writes == 0)
    {
        return std::nullopt;
    }
    return Seconds((span.end - first).GetSeconds() / writes * (1 + std::log(writes)));
}

} // namespace

std::vector<std::string>
NotesOn(const RunRecord& record,
        const faults::FaultLog& log,
        const RunSpan& span,
        const RunSetting& setting,
        const ClientFigures& clients,
        const ClusterOutages* outages)
{
    std::vector<std::string> notes;
    if (setting.protocol.kind == ProtocolTraits::Kind::NONE)
    {
        return notes;
    }
    NoteShortTimeout(setting, clients, notes);
    if (outages == nullptr || !outages->needsLeader)
    {
        if (!record.firstCommit && outages == nullptr)
        {
            notes.push_back("No block was ever decided. Likely cause: " +
                            WhyNoLeader(log, span, setting));
        }
        else
        {
            NoteErrorModel(setting, clients, log.faults.empty() ? 1 : 0, notes);
        }
        return notes;
    }
    const auto leads = [](const StandingRecord& each) { return each.standing.coordinator; };
    if (std::ranges::none_of(record.standings, leads))
    {
        return {"No leader was ever elected. Likely cause: " + WhyNoLeader(log, span, setting)};
    }
    NoteFailedTransfers(record.failedTransfers, notes);
    NoteErrorModel(setting, clients, log.faults.empty() ? 1 : outages->uptime.value_or(1), notes);
    return notes;
}

std::vector<std::string>
NotesOnFloors(const RunRecord& record,
              const RunSpan& span,
              const RunSetting& setting,
              const ClusterOutages& outages)
{
    std::vector<std::string> notes;
    const std::optional<Time> gap = LongestGapOfWrites(record, span);
    const Time retry = setting.retryTimeout.value_or(Time(0));
    bool isRetryFloor = false;
    bool isGapFloor = false;
    for (const std::optional<faults::Failover>& failover : outages.failovers)
    {
        if (!failover || !failover->isDone)
        {
            continue;
        }
        isRetryFloor = isRetryFloor || WaitedForRetry(record, *failover, setting);
        const Time felt = std::max(ToTime(failover->Length()), isRetryFloor ? retry : Time(0));
        isGapFloor = isGapFloor || (gap && felt < *gap);
    }
    if (isRetryFloor)
    {
        notes.push_back("Clients retry after " + InSeconds(retry) +
                        ", later than the next leader was ready. That sets the floor of their "
                        "latency, lost time and no_writes_s: see "
                        "--ns3::RaftClientApplication::RetryTimeout");
    }
    if (isGapFloor)
    {
        notes.emplace_back(
            "Gaps between requests can be longer than a failover. They set the floor "
            "of no_writes_s, and clients may miss an outage: see --request-rate");
    }
    return notes;
}

std::vector<std::string>
NotesOnFaults(const faults::FaultPlan& plan,
              const std::vector<faults::FaultRecord>& ofRelays,
              Time duration)
{
    std::vector<std::string> notes;
    for (const faults::FaultRecord& fault : ofRelays)
    {
        const bool silences = fault.kind == faults::FaultKind::HOST_CRASH ||
                              fault.kind == faults::FaultKind::BLACKOUT;
        notes.push_back(Format("The relay with node={} (ns-3's node id {})",
                               fault.node != 0 ? fault.node : fault.links.at(0).from,
                               fault.target) +
                        ", which is no server, had a fault: " + faults::FaultKindName(fault.kind) +
                        (silences ? "" : ", which spares what it relays") + ". In this run: at " +
                        InSeconds(ToTime(fault.span.start), 6));
    }
    std::string missed;
    for (const faults::FaultSpec& fault : plan)
    {
        if (ToTime(fault.start) >= duration)
        {
            missed += (missed.empty() ? " " : ", ") + faults::FaultKindName(fault.kind) + " at " +
                      InSeconds(ToTime(fault.start), 6);
        }
    }
    if (!missed.empty())
    {
        notes.push_back("The run or its servers ended before these faults were due:" + missed);
    }
    return notes;
}

std::vector<std::string>
NotesOnReplay(const std::vector<std::string>& ofFile, Time repetition, Time end)
{
    std::vector<std::string> notes;
    notes.reserve(ofFile.size() + 1);
    for (const std::string& note : ofFile)
    {
        notes.push_back("In the network's file, " + note);
    }
    if (repetition.IsStrictlyPositive() && end > repetition)
    {
        notes.push_back("What was measured of the network lasts " + InSeconds(repetition, 6) +
                        ", and then begins anew");
    }
    return notes;
}

} // namespace ns3
