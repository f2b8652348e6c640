// SPDX-License-Identifier: MIT
#ifndef REAL_CLIENT_H
#define REAL_CLIENT_H

#include "descriptor-reader.h"
#include "real-host.h"
#include "real-system.h"

#include "ns3/application.h"
#include "ns3/client-operation.h"
#include "ns3/traced-callback.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <sys/types.h>

namespace ns3
{

/** Where a real client runs, and what it does. */
struct RealClientSetup
{
    uint32_t id{0};
    const RealSystem* system{nullptr};
    const RealHost* host{nullptr};
    double rate{0}; //!< operations per second
    Time patience;  //!< with a server that doesn't answer
    uint64_t seed{0};
};

/**
 * A program that reads and writes through the system's own protocol. Its trace source Operation
 * tells of all operations at the end of the run.
 */
class RealClient : public Application
{
  public:
    static TypeId GetTypeId();

    RealClient();
    ~RealClient() override;

    void Configure(const RealClientSetup& setup);

    /** Ends the program and tells what it did. */
    void Finish();

  private:
    void StartApplication() override;
    void Report(const std::string& line);

    RealClientSetup m_setup;
    pid_t m_process{0};
    Descriptor m_input;
    Descriptor m_output;
    std::string m_text; //!< all that it has said
    std::unique_ptr<DescriptorReader> m_reader;
    std::chrono::nanoseconds m_origin{}; //!< of simulated time, on the clock of real programs
    TracedCallback<const ClientOperation&> m_operationTrace;
    TracedCallback<uint32_t, const char*> m_malformedTrace;
};

} // namespace ns3

#endif /* REAL_CLIENT_H */
