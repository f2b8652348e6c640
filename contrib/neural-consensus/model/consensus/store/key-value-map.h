// SPDX-License-Identifier: MIT
#ifndef KEY_VALUE_MAP_H
#define KEY_VALUE_MAP_H

#include "state-machine.h"
#include "store-command.h"

#include <string>
#include <unordered_map>

namespace ns3::store
{

/** The state machine that every server has: a map from key to value, for PUT and GET. */
class KeyValueMap : public StateMachine
{
  public:
    /** @param command an encoded Command; anything but a PUT or a GET does nothing */
    std::string Apply(std::string_view command) override;

    /** @return number of keys (8), then in their order each key and value behind its length (4) */
    std::string Snapshot() const override;

    /** Of bytes that are no snapshot it keeps what it can read. */
    void Restore(std::string_view snapshot) override;

    /**
     * Applies a command that is decoded already.
     * @return PUT: what is stored now; GET: what was read
     */
    std::string Execute(Command command);

    /** @return the value, "" if missing */
    const std::string& Get(const std::string& key) const;

    /** @return number of keys */
    std::size_t GetSize() const;

    bool operator==(const KeyValueMap& o) const;

  private:
    std::unordered_map<std::string, std::string> m_values;
};

} // namespace ns3::store

#endif /* KEY_VALUE_MAP_H */
