#include "byzantine-behaviour.h"
#include "byzantine-registry.h"
#include "model/consensus/server/protocol-interceptor.h"
#include "model/faults/fault-draw.h"

#include "ns3/heartbeat-header.h"

#include <chrono>
#include <cstddef>
#include <deque>
#include <map>
#include <utility>

namespace ns3::faults
{

namespace
{

/**
 * Sends, in place of a message, the one of that type which it sent to that receiver `delay` ago, as
 * it was: with its old term, votes, entries, sequence number and stamps. Until it has sent any for
 * so long it is honest. What it repeats counts as sent: one that repeats everything goes round and
 * round in its first `delay`.
 */
class StaleReplayBehaviour : public ByzantineBehaviour, public ProtocolInterceptor
{
  public:
    StaleReplayBehaviour(const FaultParameters& parameters, ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL)
    {
    }

    /** The messages of a user's protocol have no known types, so any one may replace another. */
    bool OnProtocolMessage(std::string& message, uint32_t to) override
    {
        if (IsDue(to))
        {
            const std::string honest = message;
            Recall(m_bytes[to], message);
            if (message != honest)
            {
                Report(to, false, BEYOND_NOISE);
            }
        }
        if (IsAimedAt(to))
        {
            Add(m_bytes[to], message);
        }
        return true;
    }

  protected:
    bool DeviateMessage(raft::Message& message) override
    {
        Recall(m_messages[{message.to, message.body.index()}], message);
        Keep(message);
        return true;
    }

    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t to) override
    {
        Recall(m_heartbeats[{to, header.GetType()}], header);
        Keep(header, to);
        return true;
    }

    void Keep(const raft::Message& message) override
    {
        if (IsAimedAt(message.to))
        {
            Add(m_messages[{message.to, message.body.index()}], message);
        }
    }

    void Keep(const HeartbeatHeader& header, uint32_t to) override
    {
        if (IsAimedAt(to))
        {
            Add(m_heartbeats[{to, header.GetType()}], header);
        }
    }

  private:
    template <typename Wire>
    using History = std::deque<std::pair<Nanos, Wire>>; //!< by time
    using Channel = std::pair<uint32_t, std::size_t>;   //!< receiver and type

    /** @return whether it may ever repeat to this server what it says to it now */
    bool IsAimedAt(uint32_t to) const
    {
        const std::optional<Nanos>& until = GetParameters().until;
        return IsTarget(to) && (!until || Elapsed() < *until);
    }

    /** Forgets all that is older than the latest that is old enough to be repeated. */
    template <typename Wire>
    Nanos Trim(History<Wire>& history) const
    {
        const Nanos then = Elapsed() - GetParameters().delay;
        while (history.size() > 1 && history[1].first <= then)
        {
            history.pop_front();
        }
        return then;
    }

    template <typename Wire>
    void Add(History<Wire>& history, const Wire& wire) const
    {
        Trim(history);
        history.emplace_back(Elapsed(), wire);
    }

    /** Takes the latest that is old enough, if there is one. */
    template <typename Wire>
    void Recall(History<Wire>& history, Wire& wire) const
    {
        const Nanos then = Trim(history);
        if (!history.empty() && history.front().first <= then)
        {
            wire = history.front().second;
        }
    }

    std::map<Channel, History<raft::Message>> m_messages;
    std::map<Channel, History<HeartbeatHeader>> m_heartbeats;
    std::map<uint32_t, History<std::string>> m_bytes; //!< by receiver
};

KindDescription
DescribeStaleReplay()
{
    KindDescription lie =
        DescribeLie(FaultKind::BYZANTINE_STALE_REPLAY, "byzantine-stale-replay", {keys::AGE});
    lie.defaults.share = 0.5;
    lie.defaults.delay = std::chrono::seconds(3);
    lie.weight = 1;
    lie.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.share = draw.Between(0.2, 0.8);
        fault.parameters.delay = draw.Length(0.5, 5);
    };
    return lie;
}

// A vote of Tendermint that is sent again is the same vote.
const LieRegistration STALE_REPLAY(FaultKind::BYZANTINE_STALE_REPLAY,
                                   LieRegistration::Protocols::RAFT,
                                   &MakeLie<StaleReplayBehaviour>,
                                   &DescribeStaleReplay);

} // namespace

} // namespace ns3::faults
