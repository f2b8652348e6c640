// SPDX-License-Identifier: MIT
#include "real-client.h"

#include "model/environment/host/nanos.h"

#include "ns3/realtime-simulator-impl.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sstream>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RealClient);

TypeId
RealClient::GetTypeId()
{
    static TypeId tid = TypeId("ns3::RealClient")
                            .SetParent<Application>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<RealClient>()
                            .AddTraceSource("Operation",
                                            "An operation ended; reported at the end of the run",
                                            MakeTraceSourceAccessor(&RealClient::m_operationTrace),
                                            "ns3::RaftClientApplication::OperationCallback")
                            .AddTraceSource("Malformed",
                                            "The program sent a malformed reply",
                                            MakeTraceSourceAccessor(&RealClient::m_malformedTrace),
                                            "ns3::RaftClientApplication::ComplaintCallback");
    return tid;
}

RealClient::RealClient() = default;

RealClient::~RealClient() = default;

void
RealClient::Configure(const RealClientSetup& setup)
{
    m_setup = setup;
}

void
RealClient::StartApplication()
{
    const auto simulator = DynamicCast<RealtimeSimulatorImpl>(Simulator::GetImplementation());
    m_origin =
        std::chrono::steady_clock::now().time_since_epoch() - ToNanos(simulator->RealtimeNow());
    int input[2];
    int output[2];
    if (pipe2(input, O_CLOEXEC) != 0 || pipe2(output, O_CLOEXEC) != 0)
    {
        throw std::runtime_error(std::string("pipe: ") + std::strerror(errno));
    }
    const Descriptor theirInput(input[0]);
    const Descriptor theirOutput(output[1]);
    m_input = Descriptor(input[1]);
    m_output = Descriptor(output[0]);
    m_process =
        m_setup.host->Start(m_setup.system->Command({"load",
                                                     std::to_string(m_setup.id),
                                                     std::to_string(m_setup.rate),
                                                     std::to_string(m_setup.patience.GetSeconds()),
                                                     std::to_string(m_setup.seed)}),
                            {theirInput.Get(), theirOutput.Get(), STDERR_FILENO});
    m_reader = std::make_unique<DescriptorReader>(m_output.Get(), [this](const std::string& text) {
        m_text += text;
    });
}

void
RealClient::Finish()
{
    if (m_process == 0)
    {
        return;
    }
    m_input = Descriptor(); // upon which it ends
    waitpid(std::exchange(m_process, 0), nullptr, 0);
    m_reader.reset();
    char rest[4096];
    ssize_t length = 0;
    while ((length = read(m_output.Get(), rest, sizeof(rest))) > 0)
    {
        m_text.append(rest, static_cast<std::size_t>(length));
    }
    std::istringstream lines(std::exchange(m_text, {}));
    std::string line;
    while (std::getline(lines, line))
    {
        Report(line);
    }
}

void
RealClient::Report(const std::string& line)
{
    std::istringstream fields(line);
    std::vector<std::string> values;
    std::string value;
    while (std::getline(fields, value, '\t'))
    {
        values.push_back(value);
    }
    if (values.size() != 8)
    {
        m_malformedTrace(m_setup.id, "operation that makes no sense");
        return;
    }
    const auto moment = [this](const std::string& text) {
        return NanoSeconds(std::max<int64_t>(std::stoll(text) - m_origin.count(), 0));
    };
    ClientOperation operation;
    operation.client = m_setup.id;
    operation.put = values[0] == "put";
    operation.request = std::stoull(values[1]);
    operation.key = values[2];
    operation.value = values[3];
    operation.call = moment(values[4]);
    operation.ret = moment(values[5]);
    operation.known = values[6] == "1";
    operation.tries = static_cast<uint32_t>(std::stoul(values[7]));
    m_operationTrace(operation);
}

} // namespace ns3
