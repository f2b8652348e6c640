// SPDX-License-Identifier: MIT
#include "real-host.h"

#include <arpa/inet.h>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <spawn.h>
#include <stdexcept>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace ns3
{

namespace
{

constexpr uint32_t NETWORK = 0x0a630000; //!< 10.99.0.0/24
constexpr uint32_t MASK = 0xffffff00;
constexpr int MTU = 1400; //!< leaves room for a second IP header on links of 1500 bytes

/** @throws std::runtime_error with the cause where a call of the system failed */
int
Checked(int result, const char* what)
{
    if (result < 0)
    {
        throw std::runtime_error(std::string(what) + ": " + std::strerror(errno));
    }
    return result;
}

Descriptor
OwnNamespace()
{
    return Descriptor(
        Checked(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC), "network namespace"));
}

/** This thread is in another network namespace as long as it lives. */
class Visit
{
  public:
    explicit Visit(int where)
        : m_home(OwnNamespace())
    {
        Checked(setns(where, CLONE_NEWNET), "network namespace");
    }

    ~Visit()
    {
        setns(m_home.Get(), CLONE_NEWNET);
    }

  private:
    Descriptor m_home;
};

Descriptor
NewNamespace()
{
    const Descriptor home = OwnNamespace();
    Checked(unshare(CLONE_NEWNET), "new network namespace");
    Descriptor made = OwnNamespace();
    Checked(setns(home.Get(), CLONE_NEWNET), "network namespace");
    return made;
}

ifreq
Named(const char* device)
{
    ifreq request{};
    std::strncpy(request.ifr_name, device, IFNAMSIZ - 1);
    return request;
}

void
SetAddress(int socket, unsigned long what, const char* device, uint32_t address)
{
    ifreq request = Named(device);
    sockaddr_in value{};
    value.sin_family = AF_INET;
    value.sin_addr.s_addr = htonl(address);
    std::memcpy(&request.ifr_addr, &value, sizeof(value));
    Checked(ioctl(socket, what, &request), device);
}

void
BringUp(int socket, const char* device)
{
    ifreq request = Named(device);
    request.ifr_flags = IFF_UP | IFF_RUNNING;
    Checked(ioctl(socket, SIOCSIFFLAGS, &request), device);
}

} // namespace

Descriptor::Descriptor(int number)
    : m_number(number)
{
}

Descriptor::~Descriptor()
{
    if (m_number >= 0)
    {
        close(m_number);
    }
}

Descriptor::Descriptor(Descriptor&& other) noexcept
    : m_number(std::exchange(other.m_number, -1))
{
}

Descriptor&
Descriptor::operator=(Descriptor&& other) noexcept
{
    std::swap(m_number, other.m_number);
    return *this;
}

int
Descriptor::Get() const
{
    return m_number;
}

RealHost::RealHost(uint32_t id)
    : m_namespace(NewNamespace())
{
    const Visit visit(m_namespace.Get());
    m_device =
        Descriptor(Checked(open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC), "/dev/net/tun"));
    ifreq request = Named("sim0");
    request.ifr_flags = IFF_TUN | IFF_NO_PI;
    Checked(ioctl(m_device.Get(), TUNSETIFF, &request), "/dev/net/tun");
    const Descriptor socket(Checked(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), "socket"));
    BringUp(socket.Get(), "lo");
    SetAddress(socket.Get(), SIOCSIFADDR, "sim0", NETWORK + id);
    SetAddress(socket.Get(), SIOCSIFNETMASK, "sim0", MASK);
    request = Named("sim0");
    request.ifr_mtu = MTU;
    Checked(ioctl(socket.Get(), SIOCSIFMTU, &request), "sim0");
    BringUp(socket.Get(), "sim0");
}

uint32_t
RealHost::IdOf(uint32_t address)
{
    return (address & MASK) == NETWORK ? address & ~MASK : 0;
}

int
RealHost::Device() const
{
    return m_device.Get();
}

pid_t
RealHost::Start(const std::vector<std::string>& command,
                const std::vector<int>& descriptors,
                pid_t group) const
{
    std::vector<char*> arguments;
    arguments.reserve(command.size() + 1);
    for (const std::string& word : command)
    {
        arguments.push_back(const_cast<char*>(word.c_str()));
    }
    arguments.push_back(nullptr);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSCHEDULER);
    posix_spawnattr_setschedpolicy(&attributes, SCHED_OTHER); // not the simulator's
    posix_spawnattr_setpgroup(&attributes, group);
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    for (std::size_t i = 0; i < descriptors.size(); ++i)
    {
        posix_spawn_file_actions_adddup2(&files, descriptors[i], static_cast<int>(i));
    }
    posix_spawn_file_actions_addclosefrom_np(&files, static_cast<int>(descriptors.size()));
    pid_t process = 0;
    const Visit visit(m_namespace.Get()); // a new process is where the thread is that starts it
    const int error =
        posix_spawnp(&process, arguments.front(), &files, &attributes, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    if (error != 0)
    {
        throw std::runtime_error(command.front() + ": " + std::strerror(error));
    }
    return process;
}

} // namespace ns3
