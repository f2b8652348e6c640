// SPDX-License-Identifier: MIT
#ifndef CHILD_PROCESS_H
#define CHILD_PROCESS_H

#include <chrono>
#include <stdexcept>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <vector>

namespace ns3::neural
{

/**
 * A program that answers messages on its descriptor 3. Each message has its length in front, in 32
 * bits of this machine's order. What the program prints goes to standard error.
 *
 * It has a process group of its own, which ends with this object. Its standard input has no data,
 * and closes when this process ends in whatever way: then the program has to end its group itself.
 */
class ChildProcess
{
  public:
    using Seconds = std::chrono::duration<double>;

    /** The program could not start, has ended or has not answered in time. */
    struct Failure : std::runtime_error
    {
        using std::runtime_error::runtime_error;
    };

    /** @param arguments with the program first, which is looked for on the PATH */
    explicit ChildProcess(std::vector<std::string> arguments);
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    /**
     * @param message for the child
     * @param limit of real time without progress
     */
    void Send(std::string_view message, Seconds limit);
    std::string Receive(Seconds limit);

  private:
    std::string Read(std::size_t size, Seconds limit);
    /** Repeats a call of send() or recv() until it has moved bytes. @return how many */
    template <typename Call>
    std::size_t Transfer(short event, Seconds limit, Call call);
    /** Ends the group, unless it ends by itself in this time. @return how the program ended */
    std::string End(Seconds grace);

    std::string m_name;
    pid_t m_id{-1}; //!< -1 once it has ended
    int m_socket{-1};
    int m_lifeline{-1}; //!< the other end of its standard input
};

} // namespace ns3::neural

#endif /* CHILD_PROCESS_H */
