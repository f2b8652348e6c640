#include "support/fake-model.h"
#include "support/simulation-test.h"

#include "ns3/neural-inference-service.h"

#include <memory>
#include <utility>
#include <vector>

namespace ns3
{

/** A service with a delay of 2 ms, for two clients that watch ten peers each. */
class NeuralInferenceServiceTest : public SimulationTest
{
  protected:
    /** Notes what it gets and when. */
    class Client : public NeuralInferenceClient
    {
      public:
        void OnScores(const Request& request, const neural::Scores& scores) override
        {
            results.emplace_back(Simulator::Now(), request.peer - first);
            levels.push_back(scores.probability[2]);
            if (then)
            {
                then();
            }
        }

        uint32_t first{0}; //!< number of its first peer
        std::vector<std::pair<Time, uint32_t>> results;
        std::vector<float> levels;
        std::function<void()> then;
    };

    void SetUp() override
    {
        SimulationTest::SetUp();
        m_service = CreateObject<NeuralInferenceService>();
        Use(1);
    }

    /** @param rows that the model wants to see of a peer first */
    void Use(std::size_t rows)
    {
        m_service->SetScorer(std::make_unique<neural::FakeModel>(rows, m_record));
        for (Client* client : {&m_a, &m_b})
        {
            client->first = m_service->AddPeers(*client, 1, std::vector<uint32_t>(10, 2));
        }
    }

    void TearDown() override
    {
        m_service->Dispose();
        SimulationTest::TearDown();
    }

    void Submit(Client& client, uint32_t peer, float silence = 0, bool provisional = false)
    {
        NeuralInferenceClient::Request request;
        request.peer = client.first + peer;
        request.provisional = provisional;
        std::vector<float> row(neural::CORE_FEATURES);
        row[neural::TIME_SINCE_LAST] = silence;
        m_service->Submit(client, request, row);
    }

    using Batches = std::vector<std::pair<Time, std::size_t>>;
    using Results = std::vector<std::pair<Time, uint32_t>>;

    neural::FakeModel::Record m_record;
    Ptr<NeuralInferenceService> m_service;
    Client m_a;
    Client m_b;
};

TEST_F(NeuralInferenceServiceTest, ScoresAllPeersOfATickInOnePass)
{
    At(MilliSeconds(100), [this]() {
        Submit(m_a, 2, 0.1F);
        Submit(m_b, 1, 0.2F);
        Submit(m_a, 3, 0.3F);
    });
    RunUntil(Seconds(1));
    EXPECT_EQ(m_record.batches, (Batches{{MilliSeconds(102), 3}}));
    EXPECT_EQ(m_a.results, (Results{{MilliSeconds(102), 2}, {MilliSeconds(102), 3}}));
    EXPECT_EQ(m_b.results, (Results{{MilliSeconds(102), 1}}));
    EXPECT_FLOAT_EQ(m_a.levels[0], 0.25F);
    EXPECT_FLOAT_EQ(m_b.levels[0], 0.5F);
    EXPECT_FLOAT_EQ(m_a.levels[1], 0.75F);
}

TEST_F(NeuralInferenceServiceTest, DeliversEachResultAfterItsOwnDelay)
{
    At(MicroSeconds(1000), [this]() { Submit(m_a, 2, 0.1F); });
    At(MicroSeconds(1700), [this]() { Submit(m_b, 3, 0.2F); });
    At(MicroSeconds(2900), [this]() { Submit(m_a, 4, 0.3F); });
    At(MicroSeconds(3300), [this]() { Submit(m_b, 5, 0.4F); }); // too late for the first pass
    RunUntil(Seconds(1));
    EXPECT_EQ(m_record.batches, (Batches{{MicroSeconds(3000), 3}, {MicroSeconds(5300), 1}}));
    EXPECT_EQ(m_a.results, (Results{{MicroSeconds(3000), 2}, {MicroSeconds(4900), 4}}));
    EXPECT_EQ(m_b.results, (Results{{MicroSeconds(3700), 3}, {MicroSeconds(5300), 5}}));
    EXPECT_FLOAT_EQ(m_a.levels[1], 0.75F);
    EXPECT_FLOAT_EQ(m_b.levels[1], 1.0F);
}

TEST_F(NeuralInferenceServiceTest, TakesARowWhileItDeliversAResult)
{
    uint32_t rounds = 0;
    m_a.then = [&]() {
        if (++rounds < 1000)
        {
            Submit(m_a, rounds % 10);
            Submit(m_b, rounds % 10);
        }
    };
    Submit(m_a, 0);
    RunUntil(Seconds(10));
    EXPECT_EQ(m_a.results.size(), 1000U);
    EXPECT_EQ(m_b.results.size(), 999U);
    EXPECT_EQ(m_a.results.back(), (std::pair<Time, uint32_t>{MilliSeconds(2000), 9}));
}

TEST_F(NeuralInferenceServiceTest, TellsNothingToAClientThatIsForgotten)
{
    At(MilliSeconds(1), [this]() {
        Submit(m_a, 2);
        Submit(m_b, 3);
    });
    At(MilliSeconds(2), [this]() { m_service->Forget(m_a); });
    RunUntil(Seconds(1));
    EXPECT_TRUE(m_a.results.empty());
    EXPECT_EQ(m_b.results.size(), 1U);
}

TEST_F(NeuralInferenceServiceTest, IsSilentUntilTheModelHasSeenEnoughOfAPeer)
{
    m_service = CreateObject<NeuralInferenceService>();
    Use(3);
    for (int tick = 1; tick <= 6; ++tick)
    {
        At(MilliSeconds(100 * tick), [this]() { Submit(m_a, 2); });
    }
    // What was on its way does not count for the next life.
    At(MilliSeconds(401), [this]() { m_service->Forget(m_a); });
    RunUntil(MilliSeconds(650));
    EXPECT_EQ(m_a.results, (Results{{MilliSeconds(302), 2}}));
    At(MilliSeconds(700), [this]() { Submit(m_a, 2); });
    RunUntil(Seconds(1));
    EXPECT_EQ(m_a.results.back().first, MilliSeconds(702));
}

TEST_F(NeuralInferenceServiceTest, ForgetsWhatIsProvisional)
{
    At(MilliSeconds(1), [this]() {
        Submit(m_a, 2, 0.1F);
        Submit(m_a, 2, 0.3F, true);
        Submit(m_a, 3, 0.2F);
    });
    RunUntil(Seconds(1));
    EXPECT_EQ(m_record.batches,
              (Batches{{MilliSeconds(3), 1}, {MilliSeconds(3), 1}, {MilliSeconds(3), 1}}));
    EXPECT_EQ(m_a.levels, (std::vector<float>{0.25F, 0.75F, 0.5F}));
}

TEST_F(NeuralInferenceServiceTest, WorksWithoutDelay)
{
    m_service->SetAttribute("InferenceDelay", TimeValue(Time(0)));
    At(MilliSeconds(5), [this]() {
        Submit(m_a, 2);
        Submit(m_b, 3);
    });
    RunUntil(Seconds(1));
    EXPECT_EQ(m_record.batches, (Batches{{MilliSeconds(5), 2}}));
    EXPECT_EQ(m_a.results, (Results{{MilliSeconds(5), 2}}));
}

} // namespace ns3
