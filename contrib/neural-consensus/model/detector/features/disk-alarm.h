// SPDX-License-Identifier: MIT
#ifndef DISK_ALARM_H
#define DISK_ALARM_H

#include "baseline.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::neural
{

/**
 * A fixed rule for the bad disks that a classifier cannot see, since its features take off what
 * most peers share. It goes by the write times that hosts report, and fires in two cases:
 *
 * - A disk *hangs*: its write time has been at the top of the scale for 2 s, and far above its
 *   usual one. A disk that is always near the top also hangs if it has stored no entry for 3 s.
 * - A disk has *stood out* for over a second: it is far slower than usual, and the best disk is
 * not. That may be the observer's own. The disks of most peers have to stand out, too.
 *
 * It lasts as long as the disk hangs or stands out, and does not learn that as normal.
 */
class DiskAlarm
{
  public:
    /** @param peers that are watched, by their index */
    explicit DiskAlarm(std::size_t peers);

    /** Takes the write time of a peer's disk, which stands until the next one. */
    void TakeReading(std::size_t index, double seconds);
    void TakeOwnReading(double seconds);

    /**
     * @param index of the peer
     * @param durable the last entry of its log that is on its disk
     * @param isWaiting whether further entries wait for the disk
     */
    void TakeLog(std::size_t index, uint64_t durable, bool isWaiting);

    /** A peer has fallen silent, or the observer starts again. The usual write time is kept. */
    void DropReading(std::size_t index);

    /** @param seconds since the last tick */
    void Tick(float seconds);

    bool IsRaised(std::size_t index) const;

  private:
    struct Disk
    {
        Disk();

        /** @return by how many octaves it is slower than usual; 0 without a reading */
        float Excess() const;
        /** @return from which excess it is far slower than usual */
        float Tolerance() const;
        bool IsAtTop() const;
        bool Hangs() const;

        std::optional<float> octaves; //!< of its write time in seconds
        Baseline usual;
        bool isKnown{false}; //!< `usual` has had a value
        uint64_t durable{0};
        bool isWaiting{false};
        float secondsAtTop{0};
        float secondsStuck{0}; //!< of these, those since `durable` or `isWaiting` has changed
        float secondsStandingOut{0};
        bool isSlow{false}; //!< it has stood out along with most others, and still does
    };

    std::vector<Disk> m_disks; //!< of the peers, and last the observer's own
};

} // namespace ns3::neural

#endif /* DISK_ALARM_H */
