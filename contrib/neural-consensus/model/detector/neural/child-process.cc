// SPDX-License-Identifier: MIT
#include "child-process.h"

#include "model/codec/format.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>

namespace ns3::neural
{

namespace
{

constexpr int CHILD_SOCKET = 3;

/** In which a program that has lost its socket may write its files and exit. */
constexpr ChildProcess::Seconds TIME_TO_EXIT{5};

/** @return both ends of a connection, above the descriptors that a child is given */
std::array<int, 2>
Connect()
{
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0)
    {
        throw ChildProcess::Failure(std::string("no socket: ") + std::strerror(errno));
    }
    for (int& end : ends)
    {
        close(std::exchange(end, fcntl(end, F_DUPFD_CLOEXEC, CHILD_SOCKET + 1)));
    }
    return ends;
}

} // namespace

ChildProcess::ChildProcess(std::vector<std::string> arguments)
    : m_name(arguments.at(0))
{
    std::vector<char*> words;
    words.reserve(arguments.size() + 1);
    for (std::string& argument : arguments)
    {
        words.push_back(argument.data());
    }
    words.push_back(nullptr);
    const std::array<int, 2> socket = Connect();
    const std::array<int, 2> lifeline = Connect();
    m_socket = socket[0];
    m_lifeline = lifeline[0];

    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, lifeline[1], STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, STDERR_FILENO, STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, socket[1], CHILD_SOCKET);
    posix_spawnattr_t group;
    posix_spawnattr_init(&group);
    posix_spawnattr_setflags(&group, POSIX_SPAWN_SETPGROUP);
    const int error = posix_spawnp(&m_id, words[0], &files, &group, words.data(), environ);
    posix_spawnattr_destroy(&group);
    posix_spawn_file_actions_destroy(&files);
    close(socket[1]);
    close(lifeline[1]);
    if (error != 0)
    {
        close(m_socket);
        close(m_lifeline);
        throw Failure(m_name + " of the PATH cannot be started: " + std::strerror(error));
    }
}

ChildProcess::~ChildProcess()
{
    close(m_socket);
    End(TIME_TO_EXIT);
    close(m_lifeline);
}

template <typename Call>
std::size_t
ChildProcess::Transfer(short event, Seconds limit, Call call)
{
    const auto milliseconds = static_cast<int>(1000 * limit.count());
    while (true)
    {
        pollfd waiting{m_socket, event, 0};
        if (poll(&waiting, 1, milliseconds) == 0)
        {
            End(Seconds(0));
            throw Failure(Format("no answer within {:g} s", limit.count()));
        }
        const ssize_t moved = call();
        if (moved > 0)
        {
            return static_cast<std::size_t>(moved);
        }
        if (moved == 0 || (errno != EINTR && errno != EAGAIN))
        {
            throw Failure(m_name + " " + End(TIME_TO_EXIT));
        }
    }
}

void
ChildProcess::Send(std::string_view message, Seconds limit)
{
    const auto size = static_cast<uint32_t>(message.size());
    std::string bytes(reinterpret_cast<const char*>(&size), sizeof(size));
    bytes += message;
    for (std::size_t done = 0; done < bytes.size();)
    {
        done += Transfer(POLLOUT, limit, [&] {
            return send(m_socket, &bytes[done], bytes.size() - done, MSG_DONTWAIT | MSG_NOSIGNAL);
        });
    }
}

std::string
ChildProcess::Receive(Seconds limit)
{
    uint32_t size = 0;
    std::memcpy(&size, Read(sizeof(size), limit).data(), sizeof(size));
    return Read(size, limit);
}

std::string
ChildProcess::Read(std::size_t size, Seconds limit)
{
    std::string bytes(size, '\0');
    for (std::size_t done = 0; done < size;)
    {
        done += Transfer(POLLIN, limit, [&] {
            return recv(m_socket, &bytes[done], size - done, MSG_DONTWAIT);
        });
    }
    return bytes;
}

std::string
ChildProcess::End(Seconds grace)
{
    if (m_id < 0)
    {
        return "has ended";
    }
    // It stays a zombie until its group is killed, so that no other process gets the id.
    constexpr std::chrono::milliseconds STEP{2};
    siginfo_t ended{};
    for (Seconds waited{0}; waited < grace; waited += STEP)
    {
        if (waitid(P_PID, m_id, &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid != 0)
        {
            break;
        }
        std::this_thread::sleep_for(STEP);
    }
    kill(-m_id, SIGKILL);
    int status = 0;
    waitpid(std::exchange(m_id, -1), &status, 0);
    return WIFSIGNALED(status) ? std::string("ended by a signal: ") + strsignal(WTERMSIG(status))
                               : "ended with status " + std::to_string(WEXITSTATUS(status));
}

} // namespace ns3::neural
