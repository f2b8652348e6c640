// What a recording writes at its end; files that grow with the run are written as it goes.

#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"
#include "programs/truth/fault-oracle.h"
#include "run-recorder.h"

#include <algorithm>

namespace ns3
{

void
RunRecorder::Commit(const faults::FaultLog& log,
                    const faults::FaultLabeller& labels,
                    Time ticks,
                    const std::vector<std::pair<uint32_t, uint32_t>>& pairs,
                    Time end,
                    const judge::NaturalSilences& silences,
                    const std::vector<judge::Congestion>& congestion)
{
    if (m_files.folder.empty())
    {
        return;
    }
    AtomicFile faultFile(m_files.PathOf("faults.csv"));
    faults::WriteFaults(faultFile.Stream(), log);

    WriteTruth("labels.csv",
               judge::WithCongestionColumns(
                   judge::WithSilenceColumn(faults::LabelColumns(labels), silences),
                   congestion),
               ticks,
               pairs,
               end);
    const faults::FaultOracle oracle(labels);
    if (m_files.Writes("oracle.csv"))
    {
        WriteTruth("oracle.csv", faults::OracleColumns(oracle), ticks, pairs, end);
    }

    WriteRoles();
    if (m_power)
    {
        m_power->Write(m_files.PathOf("votes.csv"));
    }
    m_heartbeatFiles.Commit();
    if (m_files.Writes("history.ndjson"))
    {
        m_history.Write(m_files);
    }
    if (m_files.Writes("commits.csv"))
    {
        WriteCommits();
    }
    faultFile.Commit();
    m_suspicionFile->Commit();
    m_neuralFiles.Commit();
    for (RowWriter* file : {m_proofFile.get(), m_reasonFile.get()})
    {
        if (file != nullptr)
        {
            file->Commit();
        }
    }
}

/** Writes a row for each tick and pair. */
void
RunRecorder::WriteTruth(const char* name,
                        faults::TruthColumns columns,
                        Time ticks,
                        std::vector<ObserverPair> pairs,
                        Time end) const
{
    std::ranges::sort(pairs);
    const FileProgress progress = m_files.Watch(name);
    AtomicFile file(m_files.PathOf(name));
    faults::TruthTable table(file.Stream(), std::move(columns));
    const int64_t first = (WarmUpEnd() + ticks - TimeStep(1)).GetTimeStep() / ticks.GetTimeStep();
    for (Time time = ticks * std::max<int64_t>(first, 1); time <= end; time += ticks)
    {
        for (const auto& [observer, target] : pairs)
        {
            table.Add({ToNanos(time), observer, target});
        }
        progress((time - WarmUpEnd()).GetTimeStep(), (end - WarmUpEnd()).GetTimeStep());
    }
    file.Commit();
}

void
RunRecorder::WriteCommits() const
{
    AtomicFile file(m_files.PathOf("commits.csv"));
    file.Stream() << "time_s,server,index\n";
    m_record.commitLog.ForEach([&file, start = ToNanos(WarmUpEnd())](const CommitRecord& commit) {
        if (commit.time >= start)
        {
            file.Stream() << faults::FormatSeconds(commit.time) << ',' << commit.server << ','
                          << commit.index << '\n';
        }
    });
    file.Commit();
}

void
RunRecorder::WriteRoles()
{
    AtomicFile file(m_files.PathOf("roles.csv"));
    file.Stream() << "time_s,server,role,term\n";
    std::map<uint32_t, const StandingRecord*> warm; // the last of each server in the warm-up
    for (const StandingRecord& record : m_record.standings)
    {
        if (record.time < WarmUpEnd())
        {
            warm[record.server] = &record;
        }
    }
    for (const StandingRecord& record : m_record.standings)
    {
        const bool started = // nothing has happened yet
            record.up &&
            (m_files.keepsTermZero ? record.standing.role.empty() : record.standing.attempt == 0);
        if (!started && (record.time >= WarmUpEnd() || warm[record.server] == &record))
        {
            file.Stream() << FormatFileTime(Max(record.time, WarmUpEnd())) << ',' << record.server
                          << ',' << (record.up ? record.standing.role : "down") << ','
                          << record.standing.attempt << '\n';
        }
    }
    file.Commit();
}

} // namespace ns3
