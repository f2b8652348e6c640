#ifndef TENDERMINT_TRACE_H
#define TENDERMINT_TRACE_H

#include "atomic-file.h"

#include "ns3/tendermint-application.h"

#include <cstdint>
#include <set>
#include <string>

namespace ns3
{

/**
 * Writes tendermint-trace.ndjson: where every validator was when, what it decided, and what it sent
 * and received, one event a line in the order in which it happened.
 *
 * Every event has the time `t` in seconds, the line number `seq`, the validator `nid` and a `name`.
 * Its further fields depend on the name:
 * - `Init`, `Restart`, `Crash`: none
 * - `Enter`: `height`, `round`, `step`, `reason` (the rule of algorithm 1)
 * - `Decide`: `height`, `round`, `value` (the block's hash, or "" for nil)
 * - `Send`, `Receive`: `to` or `from`, `type`, and the fields of that type (tendermint-trace.cc)
 */
class TendermintTrace
{
  public:
    /** @param path final name of the file; throws where it cannot be written */
    explicit TendermintTrace(const std::string& path);

    /** Follows a validator; before it starts. */
    void Watch(Ptr<TendermintApplication> validator);

    /** Gives the file its name. */
    void Commit();

  private:
    void OnLife(uint32_t id, bool up);
    void OnTransition(uint32_t id, const tendermint::Transition& transition);
    void OnDecision(uint32_t id, const tendermint::Commit& commit);
    void OnSend(uint32_t id, uint32_t to, const TendermintMessage& message);
    void OnReceive(uint32_t id, uint32_t from, const TendermintMessage& message);

    /** @param more further fields, each with a comma in front */
    void WriteLine(uint32_t id, const char* name, const std::string& more);

    AtomicFile m_file;
    std::set<uint32_t> m_known; //!< validators that were ever up
    uint64_t m_sequence{0};
};

} // namespace ns3

#endif /* TENDERMINT_TRACE_H */
