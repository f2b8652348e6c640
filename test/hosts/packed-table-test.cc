#include "packed-table.h"
#include "recorder.h"

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <gtest/gtest.h>
#include <set>
#include <unistd.h>
#include <vector>

namespace hosts
{

namespace
{

using namespace std::chrono_literals;
using Rows = std::vector<std::string>;

class PackedTableTest : public testing::Test
{
  protected:
    PackedTableTest()
    {
        char folder[] = "/tmp/packed-table-XXXXXX";
        m_folder = mkdtemp(folder);
        m_path = m_folder / "a.rec";
    }

    ~PackedTableTest() override
    {
        std::filesystem::remove_all(m_folder);
    }

    void Append(const std::string& row) const
    {
        PackedTable table(m_path, "n");
        table.Add(row + '\n');
        table.Write();
    }

    static Rows RowsOf(const std::string& path, const char* header = "n", uint64_t bytes = 10000)
    {
        Rows rows;
        PackedTable(path, header).Replay(bytes, [&](const auto& row) { rows.push_back(row); });
        return rows;
    }

    std::filesystem::path m_folder;
    std::string m_path;
};

class RecorderTest : public PackedTableTest
{
  protected:
    Recorder Start(const Rows& names, std::chrono::seconds now = 1000s, RecordingSettings how = {})
    {
        how.path = m_path;
        return {how, names, [this](const std::string&) { ++m_warnings; }, now};
    }

    /** @return heartbeat `number` of host 2, a second after the one before */
    static HeartbeatRow Heartbeat(uint64_t number)
    {
        const int64_t time = 1000000 * static_cast<int64_t>(1000 + number);
        return {1, 2, number, time, time};
    }

    /** @return for each file of heartbeats, the earliest first, its rows as NUMBER@SECOND */
    Rows Files() const
    {
        Rows files;
        for (const auto& path :
             std::set<std::filesystem::path>(std::filesystem::directory_iterator(m_folder), {}))
        {
            if (path.extension() == ".rec")
            {
                files.emplace_back();
                for (const std::string& text : RowsOf(path, HeartbeatRow::HEADER))
                {
                    const auto row = HeartbeatRow::Read(text);
                    files.back() += row ? std::to_string(row->number) + '@' +
                                              std::to_string(row->sent / 1000000) + ' '
                                        : "";
                }
            }
        }
        return files;
    }

    std::atomic<int> m_warnings{0};
};

} // namespace

TEST_F(PackedTableTest, GoesOnWhereItWas)
{
    for (const char* row : {"1", "2", "3"})
    {
        Append(row);
    }
    EXPECT_EQ(RowsOf(m_path), (Rows{"n", "1", "2", "3"}));
    EXPECT_EQ(RowsOf(m_path, "n", 50), (Rows{"2", "3"})) << "the last parts, of 22 bytes each";
}

TEST_F(PackedTableTest, LosesNothingButWhatACrashLeftUnfinished)
{
    Append("1");
    const auto whole = std::filesystem::file_size(m_path);
    Append("2");
    const auto more = std::filesystem::file_size(m_path);
    const auto complete = m_folder / "complete";
    std::filesystem::rename(m_path, complete);
    for (auto size = whole + 1; size < more; ++size)
    {
        std::filesystem::copy_file(complete,
                                   m_path,
                                   std::filesystem::copy_options::overwrite_existing);
        std::filesystem::resize_file(m_path, size);
        Append("3");
        EXPECT_EQ(RowsOf(m_path), (Rows{"n", "1", "3"})) << size;
        EXPECT_EQ(std::filesystem::file_size(m_path), more);
    }
}

TEST_F(PackedTableTest, BeginsAnewOnceItsFileIsRenamedOrEmptied)
{
    PackedTable table(m_path, "n");
    table.Write();
    std::filesystem::rename(m_path, m_folder / "earlier");
    table.Add("1\n");
    table.Write();
    EXPECT_EQ(RowsOf(m_path), (Rows{"n", "1"}));
    std::filesystem::resize_file(m_path, 0);
    table.Add("2\n");
    table.Write();
    EXPECT_EQ(RowsOf(m_path), (Rows{"n", "2"}));
}

TEST_F(PackedTableTest, LeavesOtherFilesAlone)
{
    Append("1");
    EXPECT_THROW(PackedTable(m_path, "another header"), std::runtime_error);
    std::ofstream(m_path) << "my diary";
    EXPECT_THROW(PackedTable(m_path, "n"), std::runtime_error);
    std::string text;
    std::getline(std::ifstream(m_path), text);
    EXPECT_EQ(text, "my diary");
}

TEST_F(RecorderTest, GivesAHostItsNumberForAsLongAsTheFileLasts)
{
    using Numbers = std::vector<uint32_t>;
    {
        Recorder recorder = Start({"b", "d", "c"});
        EXPECT_EQ(recorder.Numbers(), (Numbers{1, 3, 2}));
        recorder.Add(Heartbeat(1));
    }
    EXPECT_EQ(Start({"b", "a", "d"}).Numbers(), (Numbers{1, 4, 3}));
    EXPECT_EQ(Files(), Rows{"1@1001 "});
}

TEST_F(RecorderTest, ContinuesAFileWithoutNamesOnlyForAsManyHosts)
{
    PackedTable earlier(m_path, HeartbeatRow::HEADER);
    earlier.Add(Heartbeat(1).Write() + '\n');
    earlier.Write();
    Start({"a", "b"});
    EXPECT_EQ(Files(), Rows{"1@1001 "});
    Start({"a", "b", "c"}).Add(Heartbeat(2));
    EXPECT_EQ(Files(), (Rows{"1@1001 ", "2@1002 "}));
    EXPECT_EQ(m_warnings, 2);
}

TEST_F(RecorderTest, BeginsANewFileAtASizeAndDeletesOldOnesOnlyWhenAsked)
{
    for (uint64_t number = 1; number <= 3; ++number)
    {
        Start({"a", "b"}, 1000s * number, {"", 80, {}}).Add(Heartbeat(number));
    }
    EXPECT_EQ(Files(), (Rows{"1@1001 ", "2@1002 ", "3@1003 ", ""}));
    Start({"a", "b"}, 4000s, {"", 80, 2}).Add(Heartbeat(4));
    EXPECT_EQ(Files(), (Rows{"3@1003 ", "4@1004 ", ""}));
    Start({"a", "b"}, 500s, {"", 80, 1}).Add(Heartbeat(5));
    EXPECT_EQ(Files(), (Rows{"5@1005 ", ""})) << "the newest, though the clock was set back";
    EXPECT_EQ(Start({"a", "0", "b"}).Numbers(), (std::vector<uint32_t>{1, 3, 2}));
}

TEST_F(RecorderTest, FollowsTheClockWithAGapAndNeverGoesBackInAFile)
{
    {
        Recorder recorder = Start({"a", "b"});
        uint64_t number = 0;
        for (const auto shift : {0s, 10s, 7s, -500s})
        {
            recorder.FollowClock(shift);
            for (int i = 0; i < 4; ++i)
            {
                recorder.Add(Heartbeat(++number));
            }
        }
    }
    EXPECT_EQ(
        Files(),
        (Rows{"2@1002 3@1003 4@1004 6@1016 7@1017 8@1018 12@1019 ", "14@514 15@515 16@516 "}));
}

TEST_F(RecorderTest, IsAloneWithItsFile)
{
    const Recorder first = Start({"a", "b"});
    EXPECT_THROW(Start({"a", "b"}), std::runtime_error);
}

TEST(Worker, LeavesAJobBehindThatHangs)
{
    std::promise<void> disk;
    {
        Worker worker(0ms);
        worker.Post([hangs = disk.get_future().share()] { hangs.wait(); });
        worker.Post([] {});
        EXPECT_EQ(worker.Backlog(), 2U);
    }
    disk.set_value();
}

TEST(Outlet, DropsLinesThatNobodyReadsAndSaysSo)
{
    int ends[2];
    ASSERT_EQ(pipe(ends), 0);
    std::signal(SIGPIPE, SIG_IGN);
    std::promise<std::string> complaint;
    const auto isFirst = std::make_shared<std::atomic<bool>>(true);
    const Outlet outlet = OpenOutlet(ends[1], [&complaint, isFirst](const std::string& why) {
        if (isFirst->exchange(false))
        {
            complaint.set_value(why);
        }
    });
    for (int line = 0; line < 2000; ++line)
    {
        outlet(std::string(1000, 'x'));
    }
    EXPECT_EQ(complaint.get_future().get(), "it is blocked");
    close(ends[0]);
}

TEST(HeartbeatRow, ComesBackAsItWas)
{
    const HeartbeatRow row{1, 2, 3, 1797928830063106, 1797928830063166};
    EXPECT_EQ(row.Write(), "1,2,3,1797928830.063106,1797928830.063166");
    const auto read = HeartbeatRow::Read(row.Write());
    ASSERT_TRUE(read);
    EXPECT_EQ(read->Write(), row.Write());
    EXPECT_FALSE(HeartbeatRow::Read(HeartbeatRow::HEADER));
    EXPECT_FALSE(HeartbeatRow::Read(HeartbeatRow{1, 2, 3, 4, {}}.Write())) << "a lost one";
}

} // namespace hosts
