// SPDX-License-Identifier: MIT
#ifndef PART_COLLECTOR_H
#define PART_COLLECTOR_H

#include "part-header.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace ns3
{

/**
 * Joins the parts of one sender's messages, and asks for those that are missing.
 *
 * It asks once a later part has arrived and the reorder window has passed, which it learns from
 * parts that were only late. If nothing arrives, it asks after two round trips, and then backs off.
 */
class PartCollector
{
  public:
    /** Seconds for which both ends remember a message. */
    static constexpr double LIFETIME_SECONDS = 3;

    /** @param request sends a request to the sender */
    explicit PartCollector(std::function<void(const PartHeader&)> request);
    ~PartCollector();
    PartCollector(const PartCollector&) = delete;
    PartCollector& operator=(const PartCollector&) = delete;

    /** @return the message that this part completes, otherwise null */
    Ptr<Packet> Add(const PartHeader& header, Ptr<Packet> part);

  private:
    struct Message
    {
        uint32_t number{0};
        std::vector<Ptr<Packet>> parts; //!< empty once it is complete
        uint64_t missing{0};            //!< a bit for each part
        Time begunAt;
        Time activeAt;                    //!< last part or request
        std::optional<Time> overdueSince; //!< when a part that was sent later first arrived
        std::vector<Time> askedAt;        //!< by attempt, from 1
        EventId timer;
    };

    Message& Find(const PartHeader& header);
    void Learn(const Message& message, uint8_t attempt);
    void NoteOverdue(Message& message);
    void AwaitParts(Message& message);
    void Ask(Message& message);

    std::function<void(const PartHeader&)> m_request;
    std::map<uint32_t, Message> m_messages;
    std::deque<uint32_t> m_arrivals; //!< their numbers, in the order of their first parts
    Time m_reorderWindow;
    std::optional<Time> m_roundTrip; //!< from a request to its parts
};

} // namespace ns3

#endif /* PART_COLLECTOR_H */
