#ifndef DATAGRAM_PROCESS_H
#define DATAGRAM_PROCESS_H

#include "ns3/host-process.h"
#include "ns3/inet-socket-address.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/random-variable-stream.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <string>
#include <utility>

namespace ns3
{

class HostNetwork;
class Packet;
class Socket;

/**
 * What programs share that watch peers by datagrams of their own: a life that ends and begins anew,
 * one UDP socket, and the count of what is no good. All work goes through the host's NodeCpu, on
 * the time of its NodeClock, and ends with the life that it began in.
 *
 * Needs a HostNetwork on the node. Traces: Malformed, Liveness.
 */
class DatagramProcess : public HostProcess
{
  public:
    static TypeId GetTypeId();

    DatagramProcess();
    ~DatagramProcess() override;

    /** @return this host's id; 0 before the start */
    uint32_t GetHostId() const;

    /** Its socket closes, so that a living host answers with ICMP. */
    void Crash() override;

    /** Starts it with everything but the host's clock anew. */
    void Restart() override;

    bool IsUp() const override;

    /** @return messages dropped so far because they were no good */
    uint64_t GetMalformed() const;

    /** @return bytes sent so far, with the headers of UDP and IP */
    uint64_t GetSentBytes() const;

    /** @return streams used, 1 */
    int64_t AssignStreams(int64_t stream); // virtual in Application from 3.42 on

    /**
     * A message was dropped.
     * @param count messages dropped by this process, this one included
     * @param reason what was wrong
     */
    typedef void (*MalformedCallback)(uint64_t count, const std::string& reason);

    /**
     * The process started or died.
     * @param host this host
     * @param up whether it runs now
     */
    typedef void (*LivenessCallback)(uint32_t host, bool up);

  protected:
    void DoDispose() override;

    /** A life begins, with an open socket. */
    virtual void Begin() = 0;

    /** A life ends; its socket closes next. */
    virtual void End() = 0;

    /** Takes a datagram, once the processor gets to it. */
    virtual void ReceiveFrom(Ptr<const Packet> packet, const Address& source) = 0;

    /** Has the processor do something, unless this life is over by then. */
    template <typename Work>
    void Execute(Work&& work)
    {
        m_cpu->Execute([this, life = m_life, work = std::forward<Work>(work)]() mutable {
            if (life == m_life)
            {
                work();
            }
        });
    }

    /** Sends a datagram and counts its bytes. @return how many, with the headers of UDP and IP */
    uint32_t SendTo(Ptr<Packet> packet, const Address& destination);

    /** @return whether a message is from whom it says; otherwise it is dropped */
    bool IsFrom(uint32_t sender, const Address& source);

    /** Counts a message that is no good. */
    void Drop(const std::string& reason);

    uint16_t m_port{0};                  //!< attribute Port of each subclass
    Ptr<UniformRandomVariable> m_random; //!< all that is drawn
    Ptr<HostNetwork> m_network;          //!< addresses; null before the start
    Ptr<NodeClock> m_clock;              //!< own clock
    Ptr<NodeCpu> m_cpu;                  //!< own processor
    Time m_waited; //!< for the processor, by the packet being received, as a kernel's stamp tells

  private:
    void StartApplication() override;
    void Close();
    void OnReadable(Ptr<Socket> socket);

    Ptr<Socket> m_socket;    //!< null while the process is down
    uint64_t m_life{0};      //!< work of earlier lives is void
    uint64_t m_malformed{0}; //!< messages dropped
    uint64_t m_sentBytes{0}; //!< with the headers of UDP and IP
    TracedCallback<uint64_t, const std::string&> m_malformedTrace; //!< Malformed
    TracedCallback<uint32_t, bool> m_livenessTrace;                //!< Liveness
};

} // namespace ns3

#endif /* DATAGRAM_PROCESS_H */
