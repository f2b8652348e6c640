// SPDX-License-Identifier: MIT
#include "disk-alarm.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

namespace
{

constexpr float RESOLUTION_OCTAVES = 0.1F;
/** Half a second. Heartbeats cannot carry a write time over 0.6 s. */
constexpr float TOP_OCTAVES = -1;
/** Hosts read their write time once a second, so this takes two readings. */
constexpr float LASTING_SECONDS = 1.2F;

} // namespace

DiskAlarm::Disk::Disk()
    : usual(RESOLUTION_OCTAVES)
{
}

float
DiskAlarm::Disk::Excess() const
{
    return octaves ? usual.ExcessOf(*octaves) : 0;
}

/** Other programs often make a healthy disk three times as slow for some seconds. */
float
DiskAlarm::Disk::Tolerance() const
{
    constexpr float LEAST_OCTAVES = 3;
    constexpr float DEVIATIONS = 6;
    return std::max(LEAST_OCTAVES, DEVIATIONS * usual.Deviation());
}

bool
DiskAlarm::Disk::IsAtTop() const
{
    return octaves && *octaves >= TOP_OCTAVES;
}

bool
DiskAlarm::Disk::Hangs() const
{
    constexpr float HANGING_SECONDS = 2;
    constexpr float STUCK_SECONDS = 3;
    return (secondsAtTop >= HANGING_SECONDS && Excess() >= Tolerance()) ||
           (isWaiting && secondsStuck >= STUCK_SECONDS);
}

DiskAlarm::DiskAlarm(std::size_t peers)
    : m_disks(peers + 1)
{
}

void
DiskAlarm::TakeReading(std::size_t index, double seconds)
{
    // A host that has not measured it reports 0.
    m_disks[index].octaves =
        seconds > 0 ? std::optional(static_cast<float>(std::log2(seconds))) : std::nullopt;
}

void
DiskAlarm::TakeOwnReading(double seconds)
{
    TakeReading(m_disks.size() - 1, seconds);
}

void
DiskAlarm::TakeLog(std::size_t index, uint64_t durable, bool isWaiting)
{
    Disk& disk = m_disks[index];
    const bool isStuck = disk.isWaiting && isWaiting && durable == disk.durable;
    disk.secondsStuck = isStuck ? disk.secondsStuck : 0;
    disk.durable = durable;
    disk.isWaiting = isWaiting;
}

void
DiskAlarm::DropReading(std::size_t index)
{
    m_disks[index].octaves.reset();
}

void
DiskAlarm::Tick(float seconds)
{
    float best = INFINITY;
    for (const Disk& disk : m_disks)
    {
        best = disk.octaves && disk.isKnown ? std::min(best, std::max(disk.Excess(), 0.0F)) : best;
    }
    std::size_t heard = 0;
    std::size_t standingOut = 0;
    for (Disk& disk : m_disks)
    {
        // Readings vary, so a slow disk needs only half as much to go on.
        const float tolerance = disk.Tolerance() / (disk.isSlow ? 2 : 1);
        const bool standsOut = disk.Excess() - best >= tolerance;
        disk.secondsStandingOut = standsOut ? disk.secondsStandingOut + seconds : 0;
        disk.secondsAtTop = disk.IsAtTop() ? disk.secondsAtTop + seconds : 0;
        disk.secondsStuck = disk.IsAtTop() ? disk.secondsStuck + seconds : 0;
        if (&disk != &m_disks.back() && disk.octaves)
        {
            ++heard;
            standingOut += standsOut ? 1 : 0;
        }
    }
    const bool isShared = standingOut >= 2 && 2 * standingOut > heard;
    for (Disk& disk : m_disks)
    {
        const bool hasStoodOut = disk.secondsStandingOut >= LASTING_SECONDS;
        disk.isSlow = hasStoodOut && (isShared || disk.isSlow);
        if (disk.octaves && !disk.IsAtTop() && !hasStoodOut)
        {
            disk.usual.Take(*disk.octaves, seconds, false);
            disk.isKnown = true;
        }
    }
}

bool
DiskAlarm::IsRaised(std::size_t index) const
{
    return m_disks[index].Hangs() || m_disks[index].isSlow;
}

} // namespace ns3::neural
