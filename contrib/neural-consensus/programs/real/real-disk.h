// SPDX-License-Identifier: MIT
#ifndef REAL_DISK_H
#define REAL_DISK_H

#include "real-host.h"

#include "ns3/event-id.h"
#include "ns3/node-disk.h"

#include <string>

namespace ns3
{

/** The disk of a real host: a folder in a file system whose writes wait as faults say. */
class RealDisk : public NodeDisk
{
  public:
    static TypeId GetTypeId();

    RealDisk();
    ~RealDisk() override;

    /** @return the program that makes such a file system, empty where it can't run */
    static std::string Program();

    /**
     * Makes the file system.
     * @param host where its program runs
     * @param folder for the data; the disk is there afterwards
     */
    void Mount(const RealHost& host, const std::string& folder);

    void SetSlowdown(double factor) override;
    void StallFor(Time span) override;
    void DropPending() override;

  private:
    void Apply();

    Descriptor m_control;
    double m_factor{1};
    Time m_stalledUntil;
    EventId m_end; //!< of the stall
};

} // namespace ns3

#endif /* REAL_DISK_H */
