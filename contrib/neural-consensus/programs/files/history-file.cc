// SPDX-License-Identifier: MIT
#include "history-file.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"

#include "ns3/simulator.h"

#include <map>
#include <nlohmann/json.hpp>
#include <tuple>

namespace ns3
{

void
HistoryFile::Add(const ClientOperation& operation)
{
    // Times are written as text, since a JSON library rounds or shortens numbers.
    const std::string text =
        Format(R"({{"client":{},"op":"{}","key":{},"value":{},"call":{},"ret":{}}})",
               operation.client,
               operation.put ? "put" : "get",
               nlohmann::json(operation.key).dump(),
               nlohmann::json(operation.known || operation.put ? operation.value : "").dump(),
               FormatFileTime(operation.call),
               operation.known ? FormatFileTime(operation.ret) : "-1");
    const auto now = ToNanos(Simulator::Now());
    m_lines.Add({ToNanos(operation.call), operation.client, operation.request, now, text.size()});
    m_texts.Append(text);
    m_longestWait = std::max(m_longestWait, now - ToNanos(operation.call));
}

void
HistoryFile::Write(const ChosenFiles& files) const
{
    using std::chrono::nanoseconds;
    AtomicFile file(files.PathOf("history.ndjson"));
    const FileProgress progress = files.Watch("history.ndjson");
    std::multimap<std::tuple<nanoseconds, uint64_t, uint64_t>, std::string> held;
    std::size_t written = 0;
    const auto writeUntil = [&](nanoseconds call) {
        for (; !held.empty() && std::get<0>(held.begin()->first) < call; held.erase(held.begin()))
        {
            progress(written++, m_lines.Size());
            file.Stream() << held.begin()->second << '\n';
        }
    };
    std::size_t place = 0;
    m_lines.ForEach([&](const Line& line) {
        std::string text(line.length, '\0');
        m_texts.Read(place, text);
        place += line.length;
        held.emplace(std::tuple(line.call, line.client, line.request), std::move(text));
        writeUntil(line.end - m_longestWait); // no later line has an earlier call
    });
    writeUntil(nanoseconds::max());
    file.Commit();
}

} // namespace ns3
