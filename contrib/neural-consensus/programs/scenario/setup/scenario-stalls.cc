// SPDX-License-Identifier: MIT
#include "scenario-stalls.h"

#include "model/codec/text-values.h"
#include "model/detector/neural/shipped-file.h"
#include "model/environment/host/host-stalls.h"
#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"
#include "model/environment/stalls/life-file.h"
#include "model/environment/stalls/random-life.h"
#include "programs/files/atomic-file.h"
#include "programs/files/row-writer.h"
#include "programs/options/option-values.h"
#include "programs/options/topology-value.h"
#include "scenario-streams.h"

#include "ns3/random-variable-stream.h"

#include <algorithm>
#include <chrono>
#include <tuple>

namespace ns3
{

namespace
{

const StallSource*
SourceOf(const std::vector<StallSource>& sources, uint32_t server)
{
    const auto found = std::ranges::find_if(sources, [server](const auto& source) {
        return source.server == server;
    });
    return found != sources.end() ? &*found : nullptr;
}

} // namespace

std::vector<StallSource>
ReadStallSources(const std::vector<std::string>& texts,
                 uint32_t servers,
                 const std::string& stretch)
{
    stalls::LifeStretch shares;
    if (!stretch.empty())
    {
        std::tie(shares.from, shares.to) = ReadStretchShares("stalls-stretch", stretch);
    }
    std::vector<StallSource> sources;
    for (const std::string& text : texts)
    {
        const std::size_t equals = text.find('=');
        const auto id = equals == std::string::npos
                            ? std::nullopt
                            : codec::ParseAs<uint32_t>(text.substr(0, equals));
        if (id && (*id == 0 || *id > servers))
        {
            RefuseValue("host-stalls", text, "a server from 1 to " + std::to_string(servers));
        }
        StallSource source{id.value_or(0), id ? text.substr(equals + 1) : text, nullptr};
        if (SourceOf(sources, source.server))
        {
            RefuseValue("host-stalls", text, "one file for all servers, or ID=FILE once for each");
        }
        if (source.file == "random")
        {
            source.file.clear();
        }
        else
        {
            // Stretches of a file have the same bounds with and without an ID.
            source.isStretch = !stretch.empty();
            const auto calm =
                id && !source.isStretch ? stalls::CalmStart::KEEP : stalls::CalmStart::SKIP;
            source.life = std::make_shared<stalls::HostLife>(
                stalls::ReadHostLife(neural::OwnOrShippedFile(source.file), calm, shares));
        }
        sources.push_back(source);
    }
    return sources;
}

void
InstallStalls(const std::vector<StallSource>& sources, const NodeContainer& servers, Time end)
{
    if (sources.empty())
    {
        return;
    }
    const auto random = CreateObject<UniformRandomVariable>();
    random->SetStream(STALL_STREAM);
    const double phase = random->GetValue();
    const auto kind = static_cast<uint64_t>(random->GetValue() * 0x1p40);
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        const StallSource* own = SourceOf(sources, i + 1);
        const StallSource* source = own ? own : SourceOf(sources, 0);
        if (source && source->life)
        {
            // Servers that share a file are spread evenly over it.
            const double first = own && !own->isStretch ? 0 : phase;
            const double share = first + (own ? 0 : static_cast<double>(i) / servers.GetN());
            HostStalls::Install(servers.Get(i),
                                source->life,
                                std::chrono::round<Nanos>(share * source->life->Length()));
        }
        else if (source)
        {
            // Each begins at another moment of its cycles, as hosts do that have run for a while.
            const auto offset =
                std::chrono::round<Nanos>(random->GetValue(1, 2) * std::chrono::minutes(5));
            HostStalls::Install(servers.Get(i),
                                std::make_shared<stalls::HostLife>(
                                    stalls::MakeRandomLife(kind,
                                                           kind + i + 1,
                                                           offset + ToNanos(end + Minutes(5)),
                                                           false)),
                                offset);
        }
    }
}

std::vector<faults::PauseSpan>
PausesOf(const NodeContainer& servers, Time end)
{
    std::vector<faults::PauseSpan> pauses;
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        const Ptr<HostStalls> host = servers.Get(i)->GetObject<HostStalls>();
        for (Nanos from(0); host;)
        {
            const std::optional<stalls::Pause> pause = host->NextPause(from);
            if (!pause || pause->start >= ToNanos(end))
            {
                break;
            }
            pauses.push_back({{pause->start, pause->start + pause->length}, i + 1});
            from = pause->start + Nanos(1);
        }
    }
    std::ranges::stable_sort(pauses, [](const auto& a, const auto& b) {
        return a.span.start < b.span.start;
    });
    return pauses;
}

void
WritePauses(const std::string& path, const NodeContainer& servers, Time end)
{
    AtomicFile file(path);
    file.Stream() << "server,start_s,pause_s\n";
    for (const auto& [span, server] : PausesOf(servers, end))
    {
        if (ToTime(span.end.value_or(span.start)) < WarmUpEnd())
        {
            continue;
        }
        file.Stream() << server << ',' << FormatFileTime(ToTime(span.start)) << ','
                      << FormatFileTime(ToTime(span.end.value_or(span.start) - span.start)) << '\n';
    }
    file.Commit();
}

} // namespace ns3
