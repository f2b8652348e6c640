// SPDX-License-Identifier: MIT
#ifndef REAL_SERVER_H
#define REAL_SERVER_H

#include "descriptor-reader.h"
#include "real-cpu.h"
#include "real-host.h"
#include "real-system.h"

#include "ns3/consensus-server.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace ns3
{

/** Where a real server runs. */
struct RealServerSetup
{
    uint32_t id{0};
    const RealSystem* system{nullptr};
    const RealHost* host{nullptr};
    std::string log;        //!< file for what its programs print
    bool probesDisk{false}; //!< whether a probe beside it measures synced writes
};

/**
 * The programs of a real server, as faults, heartbeats and the files of a run know a consensus
 * server. What it knows of its progress is what the server said last, ten times a second.
 */
class RealServer : public ConsensusServer
{
  public:
    static TypeId GetTypeId();

    RealServer();
    ~RealServer() override;

    /** Starts the programs, before the simulation does. */
    void Launch(const RealServerSetup& setup);

    uint32_t GetServerId() const override;
    ConsensusProgress Progress() const override;
    bool HandOver(uint32_t to) override;

    /** Kills the programs, as an operating system without memory does. */
    void Crash() override;
    /** Starts them again, with the data that they have written. */
    void Restart() override;
    bool IsUp() const override;

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;
    void Start();
    void Listen();
    void Kill();
    Ptr<RealCpu> Cpu() const;
    void Take(const std::string& text);
    void Report(const std::string& line);
    bool TakeWrite(const std::string& line);

    RealServerSetup m_setup;
    bool m_isUp{false};
    //! While the probe writes: the last entry that is known to be on disk
    std::optional<uint64_t> m_durable;
    uint64_t m_beforeWrite{0}; //!< the last entry when its last write began
    bool m_isWatched{false};   //!< whether the simulation has begun
    Descriptor m_status;
    std::unique_ptr<DescriptorReader> m_reader;
    std::string m_text; //!< that is no whole line yet
    uint64_t m_life{0};
    ConsensusProgress m_progress;
    ConsensusStanding m_standing;
};

} // namespace ns3

#endif /* REAL_SERVER_H */
