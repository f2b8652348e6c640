// SPDX-License-Identifier: MIT
#include "bus-load.h"

#include "model/environment/host/warm-up-end.h"
#include "model/environment/net/radio-links.h"

#include "ns3/csma-net-device.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <sstream>

namespace ns3
{

namespace
{

/** Senders back off at random, so even a jammed bus is idle now and then. */
constexpr double FULL_SHARE = 0.85;

} // namespace

BusLoad::BusLoad(const ConsensusTopology& topology)
{
    for (uint32_t host = 1; host <= topology.HostCount(); ++host)
    {
        const NetDeviceContainer devices = topology.DevicesOf(host);
        for (auto device = devices.Begin(); device != devices.End(); ++device)
        {
            if (const auto bus = DynamicCast<CsmaChannel>(ChannelOf(*device)))
            {
                m_busy[bus];
            }
        }
    }
    for (auto& [bus, seconds] : m_busy)
    {
        const auto count = [busy = &seconds, rate = bus->GetDataRate(), delay = bus->GetDelay()](
                               Ptr<const Packet> frame) {
            Time from = Simulator::Now();
            const Time until = from + rate.CalculateBytesTxTime(frame->GetSize()) + delay;
            for (auto second = static_cast<int64_t>(from.GetSeconds()); from < until; ++second)
            {
                const Time to = Min(until, Seconds(static_cast<double>(second + 1)));
                (*busy)[second] += to - from;
                from = to;
            }
        };
        for (std::size_t i = 0; i < bus->GetNDevices(); ++i)
        {
            bus->GetDevice(i)->TraceConnectWithoutContext("PhyTxBegin",
                                                          Callback<void, Ptr<const Packet>>(count));
        }
    }
}

std::string
BusLoad::Describe(double heartbeatsPerSecond) const
{
    const auto isFull = [](const auto& second) {
        const Time start = Seconds(static_cast<double>(second.first));
        return start >= WarmUpEnd() && start < Simulator::Now() &&
               second.second.GetSeconds() >= FULL_SHARE;
    };
    Ptr<CsmaChannel> fullest;
    std::ptrdiff_t longest = 0;
    for (const auto& [bus, seconds] : m_busy)
    {
        const std::ptrdiff_t full = std::ranges::count_if(seconds, isFull);
        if (full > longest || (full > 0 && full == longest && bus->GetId() < fullest->GetId()))
        {
            fullest = bus;
            longest = full;
        }
    }
    if (!fullest)
    {
        return "";
    }
    constexpr uint32_t SMALL_FRAME_BYTES = 128; // about a heartbeat
    const Time sending = fullest->GetDataRate().CalculateBytesTxTime(SMALL_FRAME_BYTES);
    const double framesPerSecond = 1 / (sending + fullest->GetDelay()).GetSeconds();
    std::ostringstream note;
    note << "The CSMA bus was full for " << longest
         << " s, so frames had to wait or were dropped. With "
         << fullest->GetDataRate().GetBitRate() / 1e6 << " Mbit/s (--link-rate) and "
         << 1000 * fullest->GetDelay().GetSeconds() << " ms (--link-delay), it carries about "
         << std::lround(framesPerSecond) << " small frames a second"
         << (fullest->GetDelay() > sending ? ", since ns-3 keeps it busy while a frame propagates"
                                           : "");
    if (heartbeatsPerSecond >= framesPerSecond / 4)
    {
        note << ". Heartbeats and their replies need " << std::lround(heartbeatsPerSecond)
             << ": see --watch and --ns3::HeartbeatMonitor::Interval";
    }
    return note.str();
}

} // namespace ns3
