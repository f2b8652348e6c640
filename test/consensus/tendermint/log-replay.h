#ifndef LOG_REPLAY_H
#define LOG_REPLAY_H

#include <nlohmann/json.hpp>
#include <string>

namespace nctest
{

/** Whose messages are inputs of a log. */
enum class OwnMessages
{
    COUNT_AT_ONCE, //!< the validator's own are not: they come back to it before the next step
    ARE_INPUTS     //!< its own, too, now and then late
};

/**
 * Replays what a correct validator did, step by step, with a core, and compares output and state.
 * log-replay-test.cc has the format.
 * @param log one line of a file of logs
 * @param own whose messages are in it
 * @param crashes whether the validator crashes after each step, and comes back with what it had
 *                written by then. It has to say the same again, and go on in the same way.
 * @return "", or the first step that differs, with what was expected and what came
 */
std::string ReplayLog(const nlohmann::json& log, OwnMessages own, bool crashes = false);

} // namespace nctest

#endif /* LOG_REPLAY_H */
