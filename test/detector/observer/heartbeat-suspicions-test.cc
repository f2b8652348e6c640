#include "heartbeat-fixture.h"
#include "model/detector/observer/suspicion-section.h"

#include "ns3/suspicion-gossip.h"

#include <map>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

using detection::SuspectSet;
using detection::Suspicions;

SuspectSet
SetOf(const std::vector<uint32_t>& servers)
{
    SuspectSet set;
    for (const uint32_t server : servers)
    {
        set.Set(server, true);
    }
    return set;
}

std::string
BytesOf(const Suspicions& suspicions)
{
    std::string bytes;
    WriteSuspicions(bytes, suspicions);
    return bytes;
}

/** A section that says a fixed text and notes what it is told. */
class Notes : public HeartbeatSection
{
  public:
    explicit Notes(std::string says)
        : m_says(std::move(says))
    {
    }

    Id GetId() const override
    {
        return SUSPICIONS;
    }

    void Write(uint32_t to, std::string& out) override
    {
        EXPECT_TRUE(out.empty());
        out = m_says.empty() ? "" : m_says + std::to_string(to);
    }

    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override
    {
        EXPECT_EQ(heartbeat.kind, detection::PeerArrival::Kind::HEARTBEAT);
        heard[heartbeat.peer].emplace_back(heartbeat.sequence, bytes);
        return bytes.find("bad") == std::string_view::npos;
    }

    std::map<uint32_t, std::vector<std::pair<uint64_t, std::string>>> heard; //!< by sender

  private:
    std::string m_says;
};

} // namespace

TEST(HeartbeatSuspicions, HaveTheBytesOfTheDocumentedTable)
{
    EXPECT_EQ(BytesOf({SetOf({1, 3}), SetOf({}), SetOf({12, 17})}),
              std::string("\3\1\5\0\3\0\x08\1", 8));
}

TEST(HeartbeatSuspicions, ComeBackAsTheyWere)
{
    std::vector<uint32_t> hundred;
    for (uint32_t server = 1; server <= 100; ++server)
    {
        hundred.push_back(server);
    }
    const std::size_t most = detection::SuspicionGossip::MAX_DETECTORS;
    for (const Suspicions& suspicions : {Suspicions{SetOf({})},
                                         Suspicions{SetOf({5})},
                                         Suspicions(most, SetOf({})),
                                         Suspicions(most, SetOf(hundred)),
                                         Suspicions(most, SetOf({1, 256}))})
    {
        EXPECT_EQ(ReadSuspicions(BytesOf(suspicions)), suspicions);
    }
}

TEST(HeartbeatSuspicions, AreRefusedWhereverTheyAreCutOff)
{
    const std::string whole = BytesOf({SetOf({1, 3}), SetOf({200}), SetOf({})});
    for (std::size_t length = 0; length < whole.size(); ++length)
    {
        EXPECT_FALSE(ReadSuspicions(whole.substr(0, length))) << length << " bytes";
    }
    EXPECT_TRUE(ReadSuspicions(whole));
}

TEST(HeartbeatSuspicions, AreRefusedWhereTheyAreNotAsInTheTable)
{
    struct Case
    {
        const char* what;
        std::string bytes;
        bool good;
    };

    const std::vector<Case> cases{
        {"one empty set", {"\1\0", 2}, true},
        {"all servers", "\1\x20" + std::string(32, '\xff'), true},
        {"none of any detector", std::string(1, '\0'), false},
        {"more detectors than may gossip", 'A' + std::string(65, '\0'), false},
        {"a server beyond 256", "\1\x21" + std::string(33, '\xff'), false},
        {"a set that could be shorter", {"\1\1\0", 3}, false},
        {"another one", {"\1\2\1\0", 4}, false},
        {"a set of which bytes are missing", "\1\2\1", false},
        {"a byte too many", "\1\1\1\1", false}};
    for (const Case& one : cases)
    {
        EXPECT_EQ(ReadSuspicions(one.bytes).has_value(), one.good) << one.what;
    }
}

TEST(HeartbeatSuspicions, SurviveRandomBytesAndAcceptOnlyWhatTheyWouldWrite)
{
    std::mt19937_64 random(7);
    uint32_t accepted = 0;
    for (int i = 0; i < 100000; ++i)
    {
        std::string bytes(random() % 24, '\0');
        for (char& byte : bytes)
        {
            byte = static_cast<char>(random() % (random() % 4 == 0 ? 256 : 4));
        }
        if (const auto suspicions = ReadSuspicions(bytes))
        {
            ++accepted;
            ASSERT_EQ(BytesOf(*suspicions), bytes);
        }
    }
    EXPECT_GT(accepted, 100U);
}

using HeartbeatSections = HeartbeatFixture;

TEST_F(HeartbeatSections, ReachEveryPeerWithTheHeartbeatThatCarriesThem)
{
    Build(3, "1"); // a ring: each hears from the one that it watches and the one that watches it
    std::vector<std::shared_ptr<Notes>> notes;
    for (uint32_t host = 1; host <= 3; ++host)
    {
        notes.push_back(std::make_shared<Notes>(std::to_string(host) + " to "));
        Monitor(host)->AddSection(notes.back());
    }
    RunUntil(Seconds(2));
    for (uint32_t host = 1; host <= 3; ++host)
    {
        EXPECT_EQ(notes[host - 1]->heard.size(), 2U);
        for (const auto& [peer, heard] : notes[host - 1]->heard)
        {
            ASSERT_NEAR(static_cast<double>(heard.size()), 20, 1);
            for (std::size_t i = 0; i < heard.size(); ++i)
            {
                EXPECT_EQ(heard[i].first, i + 1);
                EXPECT_EQ(heard[i].second, std::to_string(peer) + " to " + std::to_string(host));
            }
        }
    }
    EXPECT_TRUE(m_malformed.empty());
}

TEST_F(HeartbeatSections, CanBeToldBetweenTwoHeartbeats)
{
    Build(3);
    std::vector<std::shared_ptr<Notes>> notes;
    for (uint32_t host = 1; host <= 3; ++host)
    {
        notes.push_back(std::make_shared<Notes>("told "));
        Monitor(host)->AddSection(notes.back());
    }
    std::size_t heard = 0;
    const auto count = [&] { return notes[1]->heard[1].size() + notes[2]->heard[1].size(); };
    const Time idle = MilliSeconds(1005); // no heartbeat of server 1 is under way
    At(idle, [&] {
        heard = count();
        Monitor(1)->TellNow(HeartbeatSection::SUSPICIONS);
        Monitor(1)->TellNow(HeartbeatSection::SUSPICIONS);
    });
    At(idle + MicroSeconds(2100), [&] { EXPECT_EQ(count(), heard + 2) << "once each"; });
    RunUntil(Seconds(2));
    EXPECT_EQ(SeenOf(2, 1, HEARTBEAT).size(), notes[1]->heard[1].size() - 1)
        << "it is no sign of life";
    EXPECT_TRUE(m_malformed.empty());
}

TEST_F(HeartbeatSections, AreIgnoredByAHostThatDoesNotKnowThem)
{
    Build(2);
    Monitor(2)->AddSection(std::make_shared<Notes>("who listens?"));
    RunUntil(Seconds(1));
    EXPECT_NEAR(static_cast<double>(SeenOf(1, 2, HEARTBEAT).size()), 10, 1);
    EXPECT_TRUE(m_malformed.empty());
}

TEST_F(HeartbeatSections, ThatMakeNoSenseAreCountedAndTheHeartbeatStillIsOne)
{
    Build(2);
    Monitor(1)->AddSection(std::make_shared<Notes>(""));
    Monitor(2)->AddSection(std::make_shared<Notes>("bad "));
    RunUntil(Seconds(1));
    EXPECT_NEAR(static_cast<double>(SeenOf(1, 2, HEARTBEAT).size()), 10, 1);
    EXPECT_EQ(m_malformed["section that makes no sense"], SeenOf(1, 2, HEARTBEAT).size());
}

} // namespace ns3
