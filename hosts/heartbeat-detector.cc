// SPDX-License-Identifier: MIT
#include "heartbeat-detector.h"

#include "model/detector/neural/forecast-factory.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <exception>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

using namespace ns3::detection;

// The model that comes with the library: CMakeLists.txt puts the file into it.
extern "C" const char hd_model_begin[];
extern "C" const char hd_model_end[];

struct hd_peer
{
    hd_observer* observer{nullptr};
    uint32_t id{0};
    std::unique_ptr<FailureDetector> detector;
    Nanos heard{};                   //!< the last heartbeat, or when it was first expected
    std::optional<HeapReading> heap; //!< of the next heartbeat
};

struct hd_observer
{
    std::unique_ptr<FailureDetector> Make()
    {
        return MakeFailureDetector(spec.name, spec.parameters, period, &memory);
    }

    DetectorSpec spec;
    Nanos period{};
    ObserverMemory memory;
    std::unique_ptr<FailureDetector> first; //!< keeps its model, so that no file is read again
    std::vector<std::unique_ptr<hd_peer>> peers;
};

hd_observer*
hd_open(const char* detector, int64_t period, char* error, size_t size)
{
    ns3::neural::SetBuiltInModel(
        {hd_model_begin, static_cast<std::size_t>(hd_model_end - hd_model_begin)});
    try
    {
        if (period <= 0)
        {
            throw std::invalid_argument("period: expected a time above 0");
        }
        if (!detector)
        {
            throw std::invalid_argument("detector: expected a name, such as neural");
        }
        auto observer = std::make_unique<hd_observer>();
        observer->spec = ParseDetectorSpec(detector);
        observer->period = Nanos(period);
        if (GossipQuorum(observer->spec) > 0)
        {
            throw std::invalid_argument("gossip: expected a detector that decides alone");
        }
        observer->first = observer->Make(); // throws now rather than later
        observer->memory = {};              // of the one that was made
        return observer.release();
    }
    catch (const std::exception& wrong)
    {
        if (error)
        {
            std::snprintf(error, size, "%s", wrong.what());
        }
        return nullptr;
    }
}

void
hd_close(hd_observer* observer)
{
    delete observer;
}

hd_peer*
hd_watch(hd_observer* observer, uint32_t id, int64_t now)
{
    if (!observer)
    {
        return nullptr;
    }
    auto peer = std::make_unique<hd_peer>();
    peer->observer = observer;
    peer->id = id;
    peer->detector = observer->Make();
    peer->detector->Start(Nanos(now));
    peer->heard = Nanos(now);
    observer->peers.push_back(std::move(peer));
    return observer->peers.back().get();
}

void
hd_forget(hd_peer* peer)
{
    if (!peer)
    {
        return;
    }
    auto& peers = peer->observer->peers;
    peers.erase(
        std::ranges::find_if(peers, [peer](const auto& each) { return each.get() == peer; }));
}

void
hd_heard(hd_peer* peer, uint64_t number, int64_t sent, int64_t now)
{
    if (!peer)
    {
        return;
    }
    PeerArrival heartbeat;
    heartbeat.peer = peer->id;
    heartbeat.sequence = number;
    heartbeat.peerClock = Nanos(sent);
    heartbeat.arrived = Nanos(now);
    heartbeat.heap = std::exchange(peer->heap, std::nullopt);
    peer->detector->OnArrival(heartbeat);
    peer->heard = Nanos(now);
}

int
hd_heap(hd_peer* peer, double young, double old)
{
    if (!peer)
    {
        return -1;
    }
    peer->heap.reset();
    if (!(young >= 0 && young <= 1 && old >= 0 && old <= 1))
    {
        return -1;
    }
    peer->heap = {static_cast<float>(young), static_cast<float>(old)};
    return 0;
}

int
hd_suspected(const hd_peer* peer, int64_t now)
{
    return peer && peer->detector->Suspects(Nanos(now)) ? 1 : 0;
}

int64_t
hd_deadline(const hd_peer* peer)
{
    return peer ? peer->detector->Deadline().value_or(Nanos::max()).count() : INT64_MAX;
}

int
hd_why(const hd_peer* peer, int64_t now, char* text, size_t size)
{
    size = text ? size : 0;
    if (!peer)
    {
        return std::snprintf(text, size, "not watched");
    }
    const auto seconds = [](Nanos span) { return std::chrono::duration<double>(span).count(); };
    const double silence = seconds(Nanos(now) - peer->heard);
    const auto deadline = peer->detector->Deadline();
    return deadline ? std::snprintf(text,
                                    size,
                                    "silent for %.2f s, expected a heartbeat within %.2f s",
                                    silence,
                                    std::max(0.0, seconds(*deadline - peer->heard)))
                    : std::snprintf(text, size, "silent for %.2f s", silence);
}
