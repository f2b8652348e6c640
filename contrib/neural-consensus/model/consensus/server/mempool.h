#ifndef MEMPOOL_H
#define MEMPOOL_H

#include "ns3/store-command.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{

/** Commands that wait to be part of a block, each once however often its client repeats it. */
class Mempool
{
  public:
    static constexpr std::size_t MOST = 5000; //!< as in CometBFT

    /**
     * @param command of a client; @param bytes the same, encoded
     * @return whether it waits now; not if there are too many
     */
    bool Add(const store::Command& command, std::string bytes);

    /** @return whether such a command waits */
    bool Has(const store::Command& command) const;

    /** A block has it. */
    void Remove(const store::Command& command);

    /**
     * @param size bytes that there is room for, with 4 more for each command
     * @return those that waited longest; they go on waiting
     */
    std::vector<std::string> GetOldest(std::size_t size) const;

    /** Forgets all. */
    void Clear();

  private:
    /** Client, session, number of the request. */
    using Key = std::tuple<uint32_t, uint64_t, uint64_t>;

    static Key KeyOf(const store::Command& command);

    std::map<uint64_t, std::string> m_byArrival;
    std::map<Key, uint64_t> m_arrivals;
    uint64_t m_last{0};
};

} // namespace ns3

#endif /* MEMPOOL_H */
