// SPDX-License-Identifier: MIT
#ifndef TCP_DOWNLOADS_H
#define TCP_DOWNLOADS_H

#include "ns3/application.h"
#include "ns3/ipv4-address.h"
#include "ns3/random-variable-stream.h"
#include "ns3/socket.h"

#include <cstdint>

namespace ns3
{

/**
 * Sends TCP downloads from its node to another. They begin as a Poisson process, and send as fast
 * as TCP allows for an exponential time. They end by time and not by size, so their mean number
 * does not depend on the network (an M/M/infinity queue).
 *
 * BulkSendApplication cannot do this. Its socket takes only the global defaults, which the
 * cluster's sockets share, and it goes on sending its buffer after it has stopped.
 */
class TcpDownloads : public Application
{
  public:
    static constexpr uint16_t PORT = 5001;    //!< of the receiver, as with iperf
    static constexpr double MEAN_SECONDS = 3; //!< duration of a download

    /** What is downloaded, and to where. */
    struct Settings
    {
        Ptr<Node> receiver;
        Ipv4Address address;  //!< of the receiver
        double meanNumber;    //!< of downloads at a time, above 0
        uint32_t windowBytes; //!< limit of each, unless the user sets TcpSocket::SndBufSize
        int64_t stream;       //!< for the starts and durations
    };

    /** @return the TypeId */
    static TypeId GetTypeId();

    explicit TcpDownloads(const Settings& settings);

  private:
    void StartApplication() override;
    void DoDispose() override;
    void ScheduleDownload();
    void BeginDownload();

    Settings m_settings;
    Ptr<ExponentialRandomVariable> m_random;
    Ptr<Socket> m_listener; //!< on the receiver
};

} // namespace ns3

#endif /* TCP_DOWNLOADS_H */
