#ifndef STABLE_STORAGE_H
#define STABLE_STORAGE_H

#include "ns3/abort.h"
#include "ns3/node-disk.h"
#include "ns3/ptr.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Stable storage of one server on its node's disk. Requests that come while a write is under way
 * are written together by the next one (group commit).
 *
 * A write takes the time of its bytes, but they are only made where somebody would look at them:
 * when a crash tears a write.
 *
 * @tparam Request what is written at a time, with a `ticket`; of its namespace are
 *         `SizeOnDisk(request)` and `AppendRecords(request, bytes)`
 * @tparam State what is durable; of its namespace are `ApplyWrite(state, request)` and
 *         `RecoverRecords(bytes, state)`, for bytes that a crash tore off anywhere
 */
template <typename Request, typename State>
class StableStorage
{
  public:
    /** Called with the ticket up to which everything is durable. */
    using Written = std::function<void(uint64_t ticket)>;

    /** @param disk the node's disk */
    explicit StableStorage(Ptr<NodeDisk> disk)
        : m_disk(disk)
    {
    }

    StableStorage(const StableStorage&) = delete;
    StableStorage& operator=(const StableStorage&) = delete;

    /**
     * Starts to write a request.
     * @param request what to write, tickets in order
     */
    void Write(Request request)
    {
        m_waiting.push_back(std::move(request));
        if (m_inFlight.empty())
        {
            StartWrite();
        }
    }

    /** @param written whom to tell of finished writes; an empty function for nobody */
    void SetWritten(Written written)
    {
        m_written = std::move(written);
    }

    /**
     * The process dies. Of the write that is under way the first bytes have reached the disk: what
     * is durable afterwards is what recovery makes of them. Requests that wait for it are lost.
     * @param written share of the write's bytes that reached the disk, uniform in [0, 1); one share
     *                in as many as there are bytes stands for all of them, which nobody was told
     */
    void Crash(double written)
    {
        NS_ABORT_MSG_IF(!(written >= 0 && written < 1),
                        "the share of a write that reached the disk is in [0, 1), not " << written);
        std::string bytes;
        for (const Request& request : m_inFlight)
        {
            AppendRecords(request, bytes);
        }
        const auto reached =
            static_cast<std::size_t>(written * static_cast<double>(bytes.size() + 1));
        RecoverRecords(std::string_view(bytes).substr(0, reached), m_durable);
        m_waiting.clear();
        m_inFlight.clear();
        ++m_life;
    }

    /** @return whether a write is under way */
    bool IsWriting() const
    {
        return !m_inFlight.empty();
    }

    /** @return what is durable now */
    const State& GetDurable() const
    {
        return m_durable;
    }

  private:
    void StartWrite()
    {
        m_inFlight.swap(m_waiting);
        std::size_t bytes = 0;
        for (const Request& request : m_inFlight)
        {
            bytes += SizeOnDisk(request);
        }
        constexpr std::size_t most = std::numeric_limits<uint32_t>::max();
        m_disk->Write(static_cast<uint32_t>(std::min(bytes, most)),
                      [this, life = m_life] { Finish(life); });
    }

    void Finish(uint64_t life)
    {
        if (life != m_life)
        {
            return;
        }
        const uint64_t ticket = m_inFlight.back().ticket;
        for (Request& request : m_inFlight)
        {
            ApplyWrite(m_durable, std::move(request));
        }
        m_inFlight.clear();
        if (!m_waiting.empty())
        {
            StartWrite();
        }
        if (m_written)
        {
            m_written(ticket);
        }
    }

    Ptr<NodeDisk> m_disk;
    State m_durable;
    std::vector<Request> m_waiting;
    std::vector<Request> m_inFlight;
    Written m_written;
    uint64_t m_life{0}; //!< counts crashes, so that a late completion is told apart
};

} // namespace ns3

#endif /* STABLE_STORAGE_H */
