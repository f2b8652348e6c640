// Reads any bytes as messages of Tendermint and as a validator's log on stable storage. What is
// accepted comes out as the same bytes again; from any log a validator starts or refuses to.

#include "fuzz-input.h"
#include "model/codec/framed-record.h"
#include "model/consensus/tendermint/tendermint-codec.h"
#include "model/consensus/tendermint/tendermint-wal.h"

#include "ns3/tendermint-core.h"

#include <algorithm>
#include <stdexcept>
#include <string_view>

namespace ns3::fuzz
{

namespace
{

using namespace ns3::tendermint;

template <typename T>
void
ReadAndWrite(std::string_view bytes, T (*read)(codec::ByteReader&))
{
    codec::ByteReader in(bytes);
    const T message = read(in);
    if (in.Ok())
    {
        std::string out;
        Write(out, message);
        Require(bytes.substr(0, out.size()) == out, "a message comes out as it went in");
    }
}

/** Frames what stands behind lengths of one byte, so that checksums are right. */
std::string
FrameRecords(std::string_view bytes)
{
    std::string log;
    while (!bytes.empty())
    {
        const std::size_t length = static_cast<uint8_t>(bytes.front()) % 64;
        codec::FramedRecord record(log);
        log += bytes.substr(1, length);
        record.Close();
        bytes.remove_prefix(std::min(bytes.size(), 1 + length));
    }
    return log;
}

void
StartFrom(std::string_view log)
{
    DurableState durable;
    RecoverRecords(log, durable);
    Config config;
    config.id = 1;
    config.validators = {{1, 1}, {2, 1}, {3, 1}, {4, 1}};
    try
    {
        TendermintCore core(config, durable);
        core.Step({TimePoint{}, Tick{}});
    }
    catch (const std::invalid_argument&)
    {
        // No validator wrote that.
    }
}

} // namespace

} // namespace ns3::fuzz

extern "C" int
LLVMFuzzerTestOneInput(const uint8_t* data, std::size_t size)
{
    using namespace ns3;
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    fuzz::ReadAndWrite(bytes, tendermint::ReadProposal);
    fuzz::ReadAndWrite(bytes, tendermint::ReadVote);
    fuzz::ReadAndWrite(bytes, tendermint::ReadCommit);
    fuzz::StartFrom(bytes);
    fuzz::StartFrom(fuzz::FrameRecords(bytes));
    return 0;
}
