// What is written comes back, as far as it reached the disk.

#include "model/consensus/tendermint/tendermint-codec.h"
#include "model/consensus/tendermint/tendermint-wal.h"

#include <gtest/gtest.h>

using namespace ns3::tendermint;

namespace
{

/** A height of each kind of record, and the beginning of the next one. */
const std::vector<Record> RECORDS{
    BeginRound{1, 0},
    ProposeValue{1, 0, 7},
    ReceiveProposal{{2, 1, 0, 7, NO_ROUND, 91}, true},
    Vote{3, VoteType::PREVOTE, 1, 0, NIL, 92},
    Timeout{1, 0, RoundStep::PREVOTE},
    BeginRound{1, 4},
    Vote{3, VoteType::PRECOMMIT, 1, 4, 7, 93},
    Commit{1, 4, 7, {{1, 94}, {2, 95}, {3, 93}}},
    BeginRound{2, 0},
    ReceiveProposal{{1, 2, 0, 8, NO_ROUND, 96}, false},
};

std::string
Encode(const std::vector<Record>& records)
{
    std::string bytes;
    for (const Record& record : records)
    {
        AppendRecord(record, bytes);
    }
    return bytes;
}

std::string
Describe(const DurableState& durable)
{
    std::string chain;
    for (const Commit& commit : durable.chain)
    {
        Write(chain, commit);
    }
    return chain + "|" + Encode(durable.records);
}

/** @return the state after the first records */
std::string
StateAfter(std::size_t count)
{
    DurableState durable;
    for (std::size_t i = 0; i < count; ++i)
    {
        ApplyRecord(durable, RECORDS[i]);
    }
    return Describe(durable);
}

} // namespace

TEST(TendermintWal, RecoversWholeRecordsWhereverAWriteWasTorn)
{
    const std::string bytes = Encode(RECORDS);
    std::size_t whole = 0;
    std::size_t end = SizeOnDisk(RECORDS[0]);
    for (std::size_t cut = 0; cut <= bytes.size(); ++cut)
    {
        if (cut == end)
        {
            ++whole;
            end += whole < RECORDS.size() ? SizeOnDisk(RECORDS[whole]) : 0;
        }
        DurableState durable;
        const WalRecovery recovery =
            RecoverRecords(std::string_view(bytes).substr(0, cut), durable);
        ASSERT_EQ(recovery.records, whole) << "cut at " << cut << ": " << recovery.reason;
        ASSERT_EQ(Describe(durable), StateAfter(whole)) << "cut at " << cut;
    }
    EXPECT_EQ(whole, RECORDS.size());
}

TEST(TendermintWal, StopsAtAnyChangedByte)
{
    const std::string bytes = Encode(RECORDS);
    for (std::size_t at = 0; at < bytes.size(); ++at)
    {
        std::string damaged = bytes;
        damaged[at] = static_cast<char>(damaged[at] ^ 0x10);
        DurableState durable;
        const WalRecovery recovery = RecoverRecords(damaged, durable);
        ASSERT_LE(recovery.goodBytes, at);
        ASSERT_EQ(Describe(durable), StateAfter(recovery.records));
    }
}

TEST(TendermintWal, RefusesRecordsThatNoValidatorWrites)
{
    const struct
    {
        const char* what;
        std::vector<Record> records;
    } cases[] = {
        {"a height that is not next", {BeginRound{2, 0}}},
        {"a commit that leaves a gap", {Commit{2, 0, 7, {}}}},
        {"a commit of nothing", {Commit{1, 0, NIL, {}}}},
        {"a vote of no type", {Vote{1, static_cast<VoteType>(3), 1, 0, 7, 0}}},
        {"a proposal whose valid round is its own", {ReceiveProposal{{1, 1, 2, 7, 2, 0}, true}}},
    };

    for (const auto& [what, records] : cases)
    {
        DurableState durable;
        EXPECT_EQ(RecoverRecords(Encode(records), durable).records, 0U) << what;
    }
}
