// SPDX-License-Identifier: MIT
#ifndef REAL_HOST_H
#define REAL_HOST_H

#include <cstdint>
#include <string>
#include <sys/types.h>
#include <vector>

namespace ns3
{

/** A file descriptor that closes with its owner. */
class Descriptor
{
  public:
    explicit Descriptor(int number = -1);
    ~Descriptor();
    Descriptor(Descriptor&& other) noexcept;
    Descriptor& operator=(Descriptor&& other) noexcept;

    int Get() const;

  private:
    int m_number;
};

/**
 * A network namespace with one address and one device: what programs in it send comes out of
 * Device(), and they get what is written there.
 */
class RealHost
{
  public:
    /** @param id 1 to 254 */
    explicit RealHost(uint32_t id);

    /** @return the host with such an address, 0 for all others */
    static uint32_t IdOf(uint32_t address);

    /** @return one IP packet per read() and write() */
    int Device() const;

    /**
     * Starts a program on this host.
     * @param command looked up in the PATH
     * @param descriptors what it gets as descriptor 0, 1, 2 and so on
     * @param group that it joins, 0 for one of its own
     * @return its process id; it is the id of its own group, too
     * @throws std::runtime_error where there is no such program
     */
    pid_t Start(const std::vector<std::string>& command,
                const std::vector<int>& descriptors,
                pid_t group = 0) const;

  private:
    Descriptor m_namespace;
    Descriptor m_device;
};

} // namespace ns3

#endif /* REAL_HOST_H */
