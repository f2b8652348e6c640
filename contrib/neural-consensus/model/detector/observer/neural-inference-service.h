#ifndef NEURAL_INFERENCE_SERVICE_H
#define NEURAL_INFERENCE_SERVICE_H

#include "ns3/event-id.h"
#include "ns3/neural-types.h"
#include "ns3/nstime.h"
#include "ns3/object.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

namespace ns3
{

namespace neural
{
class PeerScorer;
struct PeerPair;
} // namespace neural

/** Whoever asks a NeuralInferenceService. */
class NeuralInferenceClient
{
  public:
    virtual ~NeuralInferenceClient() = default;

    /** What a row was submitted with. */
    struct Request
    {
        uint32_t peer{0};        //!< whom it shows, as NeuralInferenceService::AddPeers() counts
        bool provisional{false}; //!< not of a tick: it is scored and forgotten
        bool wantsAnomaly{true}; //!< otherwise it may be left at 0
        Time time;               //!< when it was submitted
        uint64_t arrivals{0};    //!< the client's own mark
    };

    /** The peer is scored. */
    virtual void OnScores(const Request& request, const neural::Scores& scores) = 0;
};

/**
 * Scores peers for all nodes of a run with one model, which remembers what it saw of each.
 *
 * Each result is delivered InferenceDelay after its row was submitted: the simulated time that a
 * node's own inference would take. The work itself is shared: when the first result is due, all
 * rows of a tick that wait, of all nodes, go through the network in one forward pass. Results are
 * delivered in the order of submission; there is none until the model has seen enough of a peer.
 *
 * Attributes: InferenceDelay (default 2 ms). Traces: Batch.
 */
class NeuralInferenceService : public Object
{
  public:
    static TypeId GetTypeId();

    NeuralInferenceService();
    ~NeuralInferenceService() override;

    /** @param scorer the model, not null */
    void SetScorer(std::unique_ptr<neural::PeerScorer> scorer);

    /** @return the model, which has to be set */
    const neural::PeerScorer& GetScorer() const;

    /**
     * @param client who will ask for them; must call Forget() before it dies
     * @param observer the id of its host
     * @param watched the ids of its peers
     * @return the number of the first; the others follow
     */
    uint32_t AddPeers(const NeuralInferenceClient& client,
                      uint32_t observer,
                      const std::vector<uint32_t>& watched);

    /**
     * @param client told of the result
     * @param request comes back with the result; its time is filled in
     * @param row features of the peer, of the model's profile or one that sees more
     */
    void Submit(NeuralInferenceClient& client,
                NeuralInferenceClient::Request request,
                const std::vector<float>& row);

    /**
     * Scores rows at once, apart from the run: the model begins anew for them, and keeps nothing.
     * @param pairs whom the rows show
     * @param ticks each has a row for each pair, as for Submit(); at least the model's window
     * @return the classes of each pair at the last tick
     */
    std::vector<neural::Scores> ScoreApart(const std::vector<neural::PeerPair>& pairs,
                                           const std::vector<std::vector<float>>& ticks);

    /** Forgets what a client waits for and all that was seen of its peers. */
    void Forget(const NeuralInferenceClient& client);

    /**
     * Peers were scored in one pass.
     * @param peers how many
     */
    typedef void (*BatchCallback)(uint32_t peers);

  protected:
    void DoDispose() override;

  private:
    /** A row on its way. */
    struct Job
    {
        NeuralInferenceClient* client; //!< null where nobody is told
        NeuralInferenceClient::Request request;
        std::vector<float> row; //!< the columns that the model sees
        neural::Scores scores;
    };

    void Deliver();
    /** @return the jobs that wait first, as many as can go through the network together */
    std::vector<Job> TakePass();
    void Score(std::vector<Job>& pass);

    Time m_delay;                                       //!< attribute InferenceDelay
    std::unique_ptr<neural::PeerScorer> m_scorer;       //!< the network
    std::vector<std::size_t> m_columns;                 //!< of a row, that the model sees
    std::vector<const NeuralInferenceClient*> m_owners; //!< of each peer
    std::vector<std::size_t> m_ticks;      //!< taken of each peer since it was forgotten
    std::deque<Job> m_scored;              //!< in order of submission
    std::deque<Job> m_waiting;             //!< likewise, and all after those
    EventId m_deliver;                     //!< when the next result is due
    TracedCallback<uint32_t> m_batchTrace; //!< Batch
};

} // namespace ns3

#endif /* NEURAL_INFERENCE_SERVICE_H */
