// SPDX-License-Identifier: MIT
#ifndef HOSTS_RECORDER_H
#define HOSTS_RECORDER_H

#include "heartbeat-row.h"
#include "pulse.h"
#include "recording-files.h"
#include "worker.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace hosts
{

/**
 * Records heartbeats and the stalls of this host. Only its constructor waits for the disk.
 *
 * Hosts have numbers in the alphabetical order of their names, unless the file has others for them
 * already. Each part of the file has the names as its comment: `hosts 1=a 2=b`.
 */
class Recorder
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /**
     * @param settings where to record
     * @param names of this host, and then of its peers
     * @param warn is told what cannot be written
     * @param now since 1970
     * @throws std::runtime_error where a file is not of watch-hosts, or another process writes it
     */
    Recorder(const RecordingSettings& settings,
             const std::vector<std::string>& names,
             const Outlet& warn,
             Nanos now);

    /** Writes what is left. */
    ~Recorder();

    Recorder(const Recorder&) = delete;
    Recorder& operator=(const Recorder&) = delete;

    /** @return the number of each of the names */
    const std::vector<uint32_t>& Numbers() const;

    /** Has a listener hear the heartbeats that arrived in the last two hours or so of the file. */
    void Replay(const std::function<void(const HeartbeatRow&)>& listener) const;

    void Add(HeartbeatRow row);

    /** Adds the row of this second, with how late the timer was. Once a minute it writes. */
    void Tick(Nanos now, Nanos late);

    /** Hands the rows so far to the disk, unless that is still busy with earlier ones. */
    void Write();

    /**
     * From now on, recorded times are so much later than the given ones. The recording has a gap
     * there, so that the step is not taken for a silence and no time goes back.
     */
    void FollowClock(Nanos shift);

    /** @return how long the latest synced write took, or has taken so far */
    Nanos DiskWrite() const;

    /** @return whether rows cannot be written */
    bool Fails() const;

  private:
    void Number(const std::vector<std::string>& names);
    bool Admit(uint32_t target, int64_t time);
    void Post(bool ends);

    DiskPulse m_pulse; //!< first, since it keeps other processes away
    std::shared_ptr<RecordingFiles> m_files;
    Outlet m_warn;
    std::vector<uint32_t> m_numbers;
    std::string m_comment;
    std::string m_heartbeats;             //!< rows that are not handed to the disk
    std::string m_seconds;                //!< likewise
    std::map<uint32_t, int64_t> m_latest; //!< time in the file by target; 0 for this host's rows
    std::set<uint32_t> m_skips;           //!< targets whose next row is left out
    Nanos m_shift{};
    Nanos m_now;
    Nanos m_written;
    bool m_hangs{false};
    Worker m_worker{std::chrono::seconds(5)};
};

} // namespace hosts

#endif /* HOSTS_RECORDER_H */
