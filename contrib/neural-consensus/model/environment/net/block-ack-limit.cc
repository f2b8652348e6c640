// SPDX-License-Identifier: MIT
#include "block-ack-limit.h"

#ifdef NC_HAVE_WIFI
#include "ns3/block-ack-manager.h"
#include "ns3/node-list.h"
#include "ns3/node.h"
#include "ns3/qos-txop.h"
#include "ns3/simulator.h"
#include "ns3/wifi-mac-queue.h"
#include "ns3/wifi-mac.h"
#include "ns3/wifi-net-device.h"
#include "ns3/wifi-psdu.h"
#endif

namespace ns3
{

BlockAckLimit::BlockAckLimit(Ptr<NetDevice> device)
    : m_device(device)
{
}

void
BlockAckLimit::SetDown(bool down)
{
    if (!m_isDown)
    {
        m_isDown = std::make_shared<bool>();
        ListenToNeighbours();
    }
    *m_isDown = down;
}

#ifdef NC_HAVE_WIFI

namespace
{

void
DropFramesFor(Mac48Address receiver, WifiMac* sender)
{
    constexpr uint8_t TRAFFIC_IDS = 8;
    for (uint8_t id = 0; id < TRAFFIC_IDS; ++id)
    {
        const Ptr<QosTxop> access = sender->GetQosTxop(id);
        const Ptr<WifiMacQueue> queue = access->GetWifiMacQueue();
        while (const Ptr<WifiMpdu> frame = queue->PeekByTidAndAddress(id, receiver))
        {
            access->GetBaManager()->NotifyDiscardedMpdu(frame); // moves the transmit window on
            if (frame->IsQueued())
            {
                sender->NotifyTxDrop(frame->GetPacket());
                queue->Remove(frame);
            }
        }
    }
}

} // namespace

void
BlockAckLimit::ListenToNeighbours()
{
    const auto radio = DynamicCast<WifiNetDevice>(m_device);
    if (!radio)
    {
        return;
    }
    const WifiMac* silent = PeekPointer(radio->GetMac());
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        for (uint32_t i = 0; i < (*node)->GetNDevices(); ++i)
        {
            const auto neighbour = DynamicCast<WifiNetDevice>((*node)->GetDevice(i));
            if (!neighbour || !neighbour->GetMac()->GetQosSupported())
            {
                continue;
            }
            WifiMac* mac = PeekPointer(neighbour->GetMac());
            const auto onTimeout = [silent, mac, isDown = m_isDown](uint8_t /* reason */,
                                                                    Ptr<const WifiPsdu> frames,
                                                                    const WifiTxVector&) {
                // With several links, a frame has the address of one. Its sender queues it under
                // that of the whole device, unless the sender itself has only one link.
                const Mac48Address link = frames->GetAddr1();
                if (*isDown && (link == silent->GetAddress() || silent->GetLinkIdByAddress(link)))
                {
                    // After the MAC has handled the timeout itself.
                    Simulator::ScheduleNow([link, device = silent->GetAddress(), mac] {
                        DropFramesFor(link, mac);
                        DropFramesFor(device, mac);
                    });
                }
            };
            mac->TraceConnectWithoutContext(
                "PsduResponseTimeout",
                Callback<void, uint8_t, Ptr<const WifiPsdu>, const WifiTxVector&>(onTimeout));
        }
    }
}

#else

void
BlockAckLimit::ListenToNeighbours()
{
}

#endif

} // namespace ns3
