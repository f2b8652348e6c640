#ifndef RAFT_CLIENT_HEADER_H
#define RAFT_CLIENT_HEADER_H

#include "ns3/key-value-store.h"
#include "ns3/message-header.h"
#include "ns3/raft-types.h"
#include "ns3/store-command.h"

#include <string>

namespace ns3
{

/**
 * A client's operation, on its way to a server, in network byte order: magic 'Q' (1 byte), version
 * (1), length of the command (4), the command.
 */
class ClientRequestHeader : public MessageHeader<ClientRequestHeader, std::string>
{
  public:
    static constexpr uint8_t MAGIC = 'Q';
    static constexpr uint8_t VERSION = 2;

    /** @return the registered type. */
    static TypeId GetTypeId();

    /** @param command the encoded command, see store-command.h */
    explicit ClientRequestHeader(std::string command = {});

    static std::string Encode(const std::string& command);
    static std::size_t Decode(std::string_view bytes, std::string& command);
    void Print(std::ostream& os) const override;
};

/** What a server says to a client's operation. */
struct ClientReply
{
    enum class Status : uint8_t
    {
        OK = 0,             //!< done; `value` is the result
        NOT_LEADER = 1,     //!< not done by this try; `leader` may know more
        SESSION_EXPIRED = 2 //!< not done by this try; an earlier one may have been applied
    };

    uint64_t request{0};                    //!< the client's number of the operation
    Status status{Status::OK};              //!< outcome
    raft::ServerId leader{raft::NO_SERVER}; //!< for NOT_LEADER: whom to ask, if known
    /** What a read found or a state machine returned; of a registration the session, 8 bytes; empty
     * otherwise. */
    std::string value;

    /**
     * @param request the client's number of it
     * @param result what came of its command
     */
    static ClientReply Of(uint64_t request, store::CommandResult result);
};

/**
 * A server's answer to a client, in network byte order: magic 'A' (1 byte), version (1), status
 * (1), request (8), leader (4; 0 unless NOT_LEADER), length of the value (4), the value.
 */
class ClientReplyHeader : public MessageHeader<ClientReplyHeader, ClientReply>
{
  public:
    static constexpr uint8_t MAGIC = 'A';
    static constexpr uint8_t VERSION = 2;

    /** @return the registered type. */
    static TypeId GetTypeId();

    /** @param reply what to say */
    explicit ClientReplyHeader(ClientReply reply = {});

    static std::string Encode(const ClientReply& reply);
    static std::size_t Decode(std::string_view bytes, ClientReply& reply);
    void Print(std::ostream& os) const override;
};

} // namespace ns3

#endif /* RAFT_CLIENT_HEADER_H */
