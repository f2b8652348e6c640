// SPDX-License-Identifier: MIT
/**
 * @file
 * A torch::nn::Module as the failure detector of three servers, one of which crashes. Its weights
 * are set by hand here; torch::load() would read trained ones. doc/how-to/own-model.md has the
 * lines of CMake that build it against an installation.
 *
 *     build/bin/a-model-in-libtorch
 */

#include "ns3/batch-scorer.h"
#include "ns3/consensus-results-helper.h"
#include "ns3/consensus-topology.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <memory>
#include <torch/nn/modules/linear.h>
#include <torch/utils.h>
#include <vector>

using namespace ns3;

namespace
{

class MyModel : public neural::BatchScorer
{
  public:
    MyModel()
        : BatchScorer({"time_since_last_message"}) // any columns of observations.csv
    {
        // Logits of healthy, pre-failure, crashed, byzantine, partitioned and slow: after 0.3 s of
        // silence, crashed overtakes healthy.
        const torch::NoGradGuard noGradients;
        m_layer->weight.copy_(torch::tensor({0, 0, 40, 0, 0, 0}).unsqueeze(1));
        m_layer->bias.copy_(torch::tensor({12, 0, 0, 0, 0, 0}));
    }

    std::vector<neural::Scores> ScoreBatch(const neural::FeatureBatch& batch) override
    {
        const torch::NoGradGuard noGradients;
        const at::ArrayRef<float> values(batch.values, batch.peers * batch.features);
        const auto rows = torch::tensor(values).view({static_cast<int64_t>(batch.peers), -1});
        const torch::Tensor probabilities = m_layer->forward(rows).softmax(1);
        std::vector<neural::Scores> scores(batch.peers);
        for (std::size_t peer = 0; peer < batch.peers; ++peer)
        {
            std::copy_n(probabilities.data_ptr<float>() + peer * neural::CLASS_COUNT,
                        neural::CLASS_COUNT,
                        scores[peer].probability.begin());
        }
        return scores;
    }

  private:
    torch::nn::Linear m_layer{1, neural::CLASS_COUNT};
};

} // namespace

int
main()
{
    TopologyOptions network;
    network.servers = 3;
    network.clients = 0;
    const ConsensusTopology topology = BuildTopology(network);
    const NodeContainer& servers = topology.Servers();

    RaftHelper().InstallServers(servers);
    NeuralFailureDetectorHelper().Install(servers, std::make_unique<MyModel>());
    FaultInjectorHelper().InstallFault(servers, "host-crash@6s+3s:node=3");
    ConsensusResultsHelper("").Install(topology); // prints results; a folder would take files, too

    Simulator::Stop(Seconds(12));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
