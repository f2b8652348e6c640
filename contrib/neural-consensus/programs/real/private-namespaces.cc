// SPDX-License-Identifier: MIT
#include "private-namespaces.h"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <sched.h>
#include <stdexcept>
#include <string>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace ns3
{

namespace
{

constexpr const char* MARK = "NC_PRIVATE_NAMESPACES"; //!< the first process, told to the second

/** Tries it in a process of its own. @return an errno, 0 where it works */
int
TryNamespaces(int kinds)
{
    const pid_t child = fork();
    if (child == 0)
    {
        _exit(unshare(kinds) == 0 ? 0 : errno);
    }
    int status = 0;
    waitpid(child, &status, 0);
    return WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
}

/** In the second process: makes it one that can run servers. */
void
Settle()
{
    // The first process of a PID namespace has no default handlers.
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
    {
        std::signal(signal, [](int number) { _exit(128 + number); });
    }
    mkdir(PRIVATE_FOLDER, 0755);
    if (mount("tmpfs", PRIVATE_FOLDER, "tmpfs", 0, "") != 0)
    {
        throw std::runtime_error(std::string(PRIVATE_FOLDER) + ": " + std::strerror(errno));
    }
    // ns-3 reads descriptors by select(), which knows no more: better an error than chaos.
    const rlimit descriptors{FD_SETSIZE, FD_SETSIZE};
    setrlimit(RLIMIT_NOFILE, &descriptors);
    // A network that waits for a processor is no network. Without the right to, it does.
    const sched_param first{1};
    sched_setscheduler(0, SCHED_RR, &first);
}

void
RefuseWithout(bool possible, const std::string& what, int error)
{
    if (!possible)
    {
        throw std::invalid_argument("option --servers: real servers need " + what + ": " +
                                    std::strerror(error));
    }
}

pid_t g_second = 0; //!< for signal handlers of the first process

} // namespace

void
EnterPrivateNamespaces(char* argv[])
{
    if (std::getenv(MARK))
    {
        Settle();
        return;
    }
    const bool isRoot = geteuid() == 0;
    const bool hasTunnels = access("/dev/net/tun", R_OK | W_OK) == 0;
    RefuseWithout(hasTunnels, "/dev/net/tun, which this user cannot open", errno);
    const int error =
        TryNamespaces(CLONE_NEWNET | CLONE_NEWNS | CLONE_NEWPID | (isRoot ? 0 : CLONE_NEWUSER));
    RefuseWithout(error == 0, "network namespaces, which this system refuses", error);
    setenv(MARK, std::to_string(getpid()).c_str(), 1);
    std::vector<std::string> words = {"unshare", "--net", "--mount", "--pid"};
    words.insert(words.end(), {"--fork", "--kill-child", "--mount-proc"});
    if (!isRoot)
    {
        words.insert(words.end(), {"--user", "--map-root-user"});
    }
    words.push_back(std::filesystem::read_symlink("/proc/self/exe"));
    std::vector<char*> arguments;
    arguments.reserve(words.size());
    for (std::string& word : words)
    {
        arguments.push_back(word.data());
    }
    for (char** argument = argv + 1; *argument; ++argument)
    {
        arguments.push_back(*argument);
    }
    arguments.push_back(nullptr);
    g_second = fork();
    if (g_second == 0)
    {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        execvp(arguments.front(), arguments.data());
        std::perror("unshare");
        _exit(1);
    }
    // unshare hears of no signal while it waits; --kill-child ends what it has started.
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
    {
        std::signal(signal, [](int) { kill(g_second, SIGKILL); });
    }
    int status = 0;
    while (waitpid(g_second, &status, 0) < 0 && errno == EINTR)
    {
    }
    std::exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

std::string
NameOfRun()
{
    const char* name = std::getenv(MARK);
    return name ? name : "";
}

} // namespace ns3
