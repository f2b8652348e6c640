#include "neural-inference-service.h"

#include "model/detector/features/feature-columns.h"
#include "model/detector/neural/model-config.h"
#include "model/detector/neural/peer-scorer.h"

#include "ns3/abort.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <iterator>
#include <ranges>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(NeuralInferenceService);

TypeId
NeuralInferenceService::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::NeuralInferenceService")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<NeuralInferenceService>()
            .AddAttribute("InferenceDelay",
                          "Simulated time that the model needs to score the features",
                          TimeValue(MilliSeconds(2)),
                          MakeTimeAccessor(&NeuralInferenceService::m_delay),
                          MakeTimeChecker(Time(0)))
            .AddTraceSource("Batch",
                            "Peers were scored in one forward pass",
                            MakeTraceSourceAccessor(&NeuralInferenceService::m_batchTrace),
                            "ns3::NeuralInferenceService::BatchCallback");
    return tid;
}

NeuralInferenceService::NeuralInferenceService() = default;
NeuralInferenceService::~NeuralInferenceService() = default;

void
NeuralInferenceService::SetScorer(std::unique_ptr<neural::PeerScorer> scorer)
{
    NS_ABORT_MSG_IF(!scorer, "an inference service needs a model");
    NS_ABORT_MSG_IF(!m_owners.empty(), "the model cannot change while it watches peers");
    m_scorer = std::move(scorer);
    m_columns = neural::ColumnsOf(m_scorer->Config().Inputs());
}

const neural::PeerScorer&
NeuralInferenceService::GetScorer() const
{
    NS_ABORT_MSG_IF(!m_scorer, "an inference service needs a model");
    return *m_scorer;
}

uint32_t
NeuralInferenceService::AddPeers(const NeuralInferenceClient& client,
                                 uint32_t observer,
                                 const std::vector<uint32_t>& watched)
{
    const auto first = static_cast<uint32_t>(m_owners.size());
    m_owners.resize(first + watched.size(), &client);
    m_ticks.resize(m_owners.size());
    m_scorer->SetPeerCount(m_owners.size());
    for (uint32_t i = 0; i < watched.size(); ++i)
    {
        m_scorer->Introduce(first + i, {observer, watched[i]});
    }
    return first;
}

void
NeuralInferenceService::Submit(NeuralInferenceClient& client,
                               NeuralInferenceClient::Request request,
                               const std::vector<float>& row)
{
    NS_ABORT_MSG_IF(row.size() < neural::FeatureNames(GetScorer().Config().profile).size(),
                    "the model sees more than its observer");
    request.time = Simulator::Now();
    Job job{&client, request, std::vector<float>(m_columns.size()), {}};
    for (std::size_t i = 0; i < m_columns.size(); ++i)
    {
        job.row[i] = row[m_columns[i]];
    }
    m_waiting.push_back(std::move(job));
    if (m_deliver.IsExpired())
    {
        m_deliver = Simulator::Schedule(m_delay, &NeuralInferenceService::Deliver, this);
    }
}

std::vector<neural::Scores>
NeuralInferenceService::ScoreApart(const std::vector<neural::PeerPair>& pairs,
                                   const std::vector<std::vector<float>>& ticks)
{
    m_scorer->SetPeerCount(m_owners.size() + pairs.size());
    std::vector<uint32_t> peers;
    for (const neural::PeerPair pair : pairs)
    {
        peers.push_back(m_owners.size() + peers.size());
        m_scorer->Introduce(peers.back(), pair);
    }
    std::vector<float> seen;
    for (const std::vector<float>& rows : ticks)
    {
        seen.clear();
        for (const auto row : rows | std::views::chunk(std::ssize(rows) / std::ssize(pairs)))
        {
            for (const std::size_t column : m_columns)
            {
                seen.push_back(row[static_cast<std::ptrdiff_t>(column)]);
            }
        }
        m_scorer->Take(peers, seen.data());
    }
    std::vector<neural::Scores> scores(peers.size());
    m_scorer->Score(peers, neural::PeerScorer::Wanted::CLASSES, scores.data());
    m_scorer->SetPeerCount(m_owners.size());
    return scores;
}

void
NeuralInferenceService::Forget(const NeuralInferenceClient& client)
{
    const auto isForgotten = [&client](const Job& job) { return job.client == &client; };
    std::erase_if(m_waiting, isForgotten);
    for (Job& job : m_scored)
    {
        job.client = isForgotten(job) ? nullptr : job.client;
    }
    for (uint32_t peer = 0; peer < m_owners.size(); ++peer)
    {
        if (m_owners[peer] == &client)
        {
            m_scorer->Forget(peer);
            m_ticks[peer] = 0;
        }
    }
}

void
NeuralInferenceService::DoDispose()
{
    m_deliver.Cancel();
    m_scored.clear();
    m_waiting.clear();
    m_owners.clear();
    m_scorer.reset();
    Object::DoDispose();
}

void
NeuralInferenceService::Deliver()
{
    if (m_scored.empty())
    {
        while (!m_waiting.empty())
        {
            std::vector<Job> pass = TakePass();
            Score(pass);
            std::move(pass.begin(), pass.end(), std::back_inserter(m_scored));
        }
    }
    const Time now = Simulator::Now();
    while (!m_scored.empty() && m_scored.front().request.time + m_delay <= now)
    {
        // Taken out first: the client may submit the next row meanwhile.
        const Job due = std::move(m_scored.front());
        m_scored.pop_front();
        if (due.client)
        {
            due.client->OnScores(due.request, due.scores);
        }
    }
    const std::deque<Job>& left = m_scored.empty() ? m_waiting : m_scored;
    if (!left.empty())
    {
        m_deliver.Cancel();
        m_deliver = Simulator::Schedule(left.front().request.time + m_delay - now,
                                        &NeuralInferenceService::Deliver,
                                        this);
    }
}

std::vector<NeuralInferenceService::Job>
NeuralInferenceService::TakePass()
{
    // Rows of one sort, and one of each peer.
    const bool provisional = m_waiting.front().request.provisional;
    std::vector<bool> isIn(m_owners.size());
    std::vector<Job> pass;
    while (!m_waiting.empty() && m_waiting.front().request.provisional == provisional &&
           !isIn[m_waiting.front().request.peer])
    {
        isIn[m_waiting.front().request.peer] = true;
        pass.push_back(std::move(m_waiting.front()));
        m_waiting.pop_front();
    }
    return pass;
}

void
NeuralInferenceService::Score(std::vector<Job>& pass)
{
    std::vector<uint32_t> peers;
    std::vector<float> rows;
    for (const Job& job : pass)
    {
        peers.push_back(job.request.peer);
        rows.insert(rows.end(), job.row.begin(), job.row.end());
    }
    std::vector<neural::Scores> scores(pass.size());
    if (pass.front().request.provisional)
    {
        m_scorer->Peek(peers, rows.data(), scores.data());
    }
    else
    {
        m_scorer->Take(peers, rows.data());
        peers.clear();
        for (Job& job : pass)
        {
            const bool isReady = ++m_ticks[job.request.peer] >= m_scorer->Config().window;
            job.client = isReady ? job.client : nullptr;
            if (job.client)
            {
                peers.push_back(job.request.peer);
            }
        }
        if (peers.empty())
        {
            return;
        }
        using Wanted = neural::PeerScorer::Wanted;
        const bool wantsAnomaly =
            std::ranges::any_of(pass, [](const Job& job) { return job.request.wantsAnomaly; });
        m_scorer->Score(peers, wantsAnomaly ? Wanted::ALL : Wanted::CLASSES, scores.data());
    }
    auto next = scores.begin();
    for (Job& job : pass)
    {
        job.scores = job.client ? *next++ : neural::Scores();
    }
    m_batchTrace(static_cast<uint32_t>(peers.size()));
}

} // namespace ns3
