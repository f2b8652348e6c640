// SPDX-License-Identifier: MIT
#include "cluster-batch.h"
#include "cluster-training.h"
#include "model/detector/neural/neural-torch-network.h"

#include <cmath>
#include <numbers>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

constexpr int64_t CLUSTER_UNITS = 64;
constexpr auto STRETCH = static_cast<int64_t>(ClusterBatch::STEPS);

/** A batch on the device. Its tables are [pairs or servers or links, steps, values]. */
class ClusterTensors
{
  public:
    ClusterTensors(ClusterBatch batch, const torch::Device& device)
        : m_device(device)
    {
        rows = Bytes(batch.rows, batch.pairs).to(torch::kFloat).div_(ClusterRun::UNITS);
        isPresent = Bytes(batch.isPresent, batch.pairs).to(torch::kFloat);
        serverLabels = Bytes(batch.serverLabels, batch.servers);
        linkLabels = Bytes(batch.linkLabels, batch.links);
        pairsAbout = Places(batch.pairsAbout, batch.servers);
        pairsBy = Places(batch.pairsBy, batch.servers);
        peerOfPair = Places(batch.peerOfPair, batch.pairs).flatten();
        pairsOfLink = Places(batch.pairsOfLink, batch.links);
        endsOfLink = Places(batch.endsOfLink, batch.links);
        serversOfRun = Places(batch.serversOfRun, batch.runOfServer.back() + 1);
        runOfServer = Places(batch.runOfServer, batch.servers).flatten();
        earlierServer = Places(batch.earlierServer, batch.servers).flatten();
    }

    torch::Tensor rows;
    torch::Tensor isPresent;
    torch::Tensor serverLabels;
    torch::Tensor linkLabels;
    torch::Tensor pairsAbout;
    torch::Tensor pairsBy;
    torch::Tensor peerOfPair;
    torch::Tensor pairsOfLink;
    torch::Tensor endsOfLink;
    torch::Tensor serversOfRun;
    torch::Tensor runOfServer;
    torch::Tensor earlierServer;

  private:
    template <typename Byte>
    torch::Tensor Bytes(std::vector<Byte>& values, std::size_t count) const
    {
        return torch::from_blob(values.data(), {std::ssize(values)}, torch::kInt8)
            .view({STRETCH, static_cast<int64_t>(count), -1})
            .transpose(0, 1)
            .to(m_device, torch::kInt8, false, true, torch::MemoryFormat::Contiguous);
    }

    torch::Tensor Places(const std::vector<int64_t>& places, std::size_t count) const
    {
        return torch::tensor(places).view({static_cast<int64_t>(count), -1}).to(m_device);
    }

    torch::Device m_device;
};

/** @return [lists, entries, steps, units]; zeros for the place behind the last one */
torch::Tensor
Gathered(const torch::Tensor& values, const torch::Tensor& places)
{
    return torch::cat({values, torch::zeros_like(values.narrow(0, 0, 1))})
        .index_select(0, places.flatten())
        .unflatten(0, places.sizes());
}

/** The values are 0 where they are not present, and nowhere negative. */
torch::Tensor
MeansAndMaxima(const torch::Tensor& values,
               const torch::Tensor& isPresent,
               const torch::Tensor& places)
{
    const torch::Tensor each = Gathered(values, places);
    // Pooling remembers where each maximum was, so its gradient is quicker than that of amax().
    const torch::Tensor maxima =
        torch::max_pool2d(each.flatten(2).permute({2, 0, 1}).unsqueeze(0), {1, each.size(1)});
    return torch::cat({each.sum(1) / Gathered(isPresent, places).sum(1).clamp_min(1),
                       maxima[0].squeeze(2).t().unflatten(1, {STRETCH, -1})},
                      2);
}

/** Log odds, each [servers or links or pairs, steps, outputs]. */
struct ClusterLogits
{
    torch::Tensor servers;
    torch::Tensor links;
    torch::Tensor alone;
};

/** The network of cluster-network.h, over whole stretches. */
class ClusterModule : public torch::nn::Module
{
  public:
    ClusterModule(const Normaliser& normaliser, int64_t hidden)
        : m_encoder(Layer("encoder", std::ssize(normaliser.Mean()), hidden)),
          m_alone(Output("alone", hidden, SERVER_OUTPUTS)),
          m_server(Layer("server", 4 * hidden, hidden)),
          m_cluster(Layer("cluster", 2 * hidden, hidden)),
          m_gru(register_module("gru", torch::nn::GRU(hidden, hidden))),
          m_head(Layer("head", hidden, hidden)),
          m_outputs(Output("outputs", hidden, SERVER_OUTPUTS)),
          m_linkRows(Layer("link_rows", hidden, LINK_UNITS)),
          m_linkEnds(Layer("link_ends", hidden, LINK_UNITS)),
          m_linkOutput(Output("link_output", LINK_UNITS, 1))
    {
        register_parameter("mean", torch::tensor(normaliser.Mean()), false);
        register_parameter("scale", torch::tensor(normaliser.Scale()), false);
    }

    /** @param states of the servers after the last batch, which become those after this one */
    ClusterLogits Run(const ClusterTensors& batch, torch::Tensor& states)
    {
        const torch::Tensor rows = (m_encoder(batch.rows) * batch.isPresent).relu_();
        const torch::Tensor isSeen =
            torch::maximum(Gathered(batch.isPresent, batch.pairsAbout).amax(1),
                           Gathered(batch.isPresent, batch.pairsBy).amax(1));
        const torch::Tensor own =
            m_server(torch::cat({MeansAndMaxima(rows, batch.isPresent, batch.pairsAbout),
                                 MeansAndMaxima(rows, batch.isPresent, batch.pairsBy)},
                                2))
                .relu() *
            isSeen;
        const torch::Tensor context = m_cluster(MeansAndMaxima(own, isSeen, batch.serversOfRun));
        const torch::Tensor inputs = (own + context.index_select(0, batch.runOfServer)).relu_();

        const torch::Tensor empty = torch::zeros_like(inputs[0].narrow(0, 0, 1));
        const torch::Tensor before = (states.defined() ? torch::cat({empty, states}) : empty)
                                         .index_select(0, batch.earlierServer);
        const auto [each, last] = m_gru(inputs.transpose(0, 1), before.unsqueeze(0));
        states = last[0].detach();
        const torch::Tensor after = each.transpose(0, 1).contiguous();

        const torch::Tensor rowsOfLink = Gathered(batch.isPresent, batch.pairsOfLink).sum(1);
        const torch::Tensor both =
            Gathered(rows, batch.pairsOfLink).sum(1) * (2 / rowsOfLink.clamp_min(1));
        const torch::Tensor links =
            m_linkRows(both) + Gathered(m_linkEnds(after), batch.endsOfLink).sum(1);
        return {m_outputs(m_head(after).relu_()), m_linkOutput(links.relu()), m_alone(rows)};
    }

  private:
    torch::nn::Linear Layer(const std::string& name, int64_t inputs, int64_t outputs)
    {
        return register_module(name, torch::nn::Linear(inputs, outputs));
    }

    /** Faults are rare, and the first steps need not learn that. */
    torch::nn::Linear Output(const std::string& name, int64_t inputs, int64_t outputs)
    {
        torch::nn::Linear layer = Layer(name, inputs, outputs);
        torch::nn::init::constant_(layer->bias, -4);
        return layer;
    }

    torch::nn::Linear m_encoder;
    torch::nn::Linear m_alone;
    torch::nn::Linear m_server;
    torch::nn::Linear m_cluster;
    torch::nn::GRU m_gru;
    torch::nn::Linear m_head;
    torch::nn::Linear m_outputs;
    torch::nn::Linear m_linkRows;
    torch::nn::Linear m_linkEnds;
    torch::nn::Linear m_linkOutput;
};

/** Losses are sums in which five seconds count as one event. */
constexpr int64_t STEPS_OF_EVENT = 25;

torch::Tensor
LossOfSteps(const torch::Tensor& logits, const torch::Tensor& labels)
{
    return ((torch::softplus(logits) - logits * labels.gt(0)) * labels.ge(0)).sum() /
           STEPS_OF_EVENT;
}

/**
 * The loss of keyword spotting (Sun et al. 2016), since one step opens an incident: the largest
 * logit of a fault should be positive, and the largest of five healthy seconds negative.
 */
torch::Tensor
LossOfEvents(const torch::Tensor& logits, const torch::Tensor& labels)
{
    constexpr float NOTHING = -30;
    constexpr float STEPS_TO_NOTICE = 8;
    const torch::Tensor healthy =
        logits.masked_fill(labels.ne(0), NOTHING).unflatten(1, {-1, STEPS_OF_EVENT}).amax(2);
    const torch::Tensor faulty = logits.masked_fill(labels.le(0), NOTHING).amax(1);
    const torch::Tensor weights = (labels.gt(0).sum(1) / STEPS_TO_NOTICE).clamp_max(1);
    return torch::softplus(healthy).sum() + (torch::softplus(-faulty) * weights).sum();
}

torch::Tensor
LossOfLabels(const ClusterLogits& logits, const ClusterTensors& batch)
{
    constexpr double STEP_WEIGHT = 0.3;
    constexpr double LINK_WEIGHT = 0.5; // one fault often has several links
    constexpr double ALONE_WEIGHT = 0.05;
    const auto both = [](const torch::Tensor& each, const torch::Tensor& labels) {
        return STEP_WEIGHT * LossOfSteps(each, labels) + LossOfEvents(each, labels);
    };
    const torch::Tensor ofPairs = batch.serverLabels.index_select(0, batch.peerOfPair)
                                      .masked_fill(batch.isPresent.eq(0), ClusterRun::ANY);
    return both(logits.servers, batch.serverLabels) +
           LINK_WEIGHT * both(logits.links, batch.linkLabels) +
           ALONE_WEIGHT * LossOfSteps(logits.alone, ofPairs);
}

/** Learning without forgetting (Li and Hoiem 2016): how far the outputs are from the original's. */
torch::Tensor
LossOfRehearsal(const ClusterLogits& logits, const ClusterLogits& original)
{
    const auto crossEntropy = [](const torch::Tensor& own, const torch::Tensor& other) {
        return (torch::softplus(own) - own * other.sigmoid()).sum() / STEPS_OF_EVENT;
    };
    return crossEntropy(logits.servers, original.servers) +
           crossEntropy(logits.links, original.links) +
           crossEntropy(logits.alone, original.alone) / 4;
}

/** @return the share of the full learning rate: a short rise, and then half a cosine */
double
RateAt(std::size_t step, std::size_t steps)
{
    constexpr double RISE = 0.05;
    const double done = (static_cast<double>(step) + 0.5) / static_cast<double>(steps);
    return std::min(done / RISE, (1 + std::cos(std::numbers::pi * done)) / 2);
}

std::shared_ptr<ClusterModule>
FirstModuleOf(const ClusterTraining& training, const torch::Device& device)
{
    const auto bias = std::ranges::find(training.start, "encoder.bias", &StoredTensor::name);
    const bool isNew = bias == training.start.end();
    auto module = std::make_shared<ClusterModule>(training.normaliser,
                                                  isNew ? CLUSTER_UNITS : std::ssize(bias->values));
    if (!isNew)
    {
        RestoreParameters(*module, training.start);
    }
    module->to(device);
    return module;
}

} // namespace

std::vector<StoredTensor>
TrainClusterNetwork(const ClusterTraining& training)
{
    constexpr std::size_t LANES = 16;
    constexpr double WEIGHT_DECAY = 0.1;
    at::set_num_threads(1);
    torch::manual_seed(training.seed);
    const torch::Device device = FindDevice(training.device);
    const auto network = FirstModuleOf(training, device);
    const auto original = FirstModuleOf(training, device);
    torch::optim::AdamW optimiser(
        network->parameters(),
        torch::optim::AdamWOptions().weight_decay(training.start.empty() ? WEIGHT_DECAY : 0));

    const bool rehearses = !training.rehearsed.empty();
    ClusterLanes lanes(training.runs, rehearses ? LANES / 2 : LANES, training.seed);
    ClusterLanes rehearsed(training.rehearsed, LANES / 2, training.seed);
    torch::Tensor states;
    torch::Tensor rehearsedStates;
    torch::Tensor originalStates;
    const std::size_t steps = training.epochs * lanes.BatchesOfEpoch();
    for (std::size_t step = 0; step < steps; ++step)
    {
        ClusterTensors batch(lanes.Next(), device);
        if (training.inputNoise > 0) // the same at all steps, or the GRU would average it out
        {
            batch.rows += training.inputNoise * torch::randn_like(batch.rows.narrow(1, 0, 1));
        }
        torch::Tensor loss =
            LossOfLabels(network->Run(batch, states), batch) / batch.runOfServer.size(0);
        if (rehearses)
        {
            const ClusterTensors other(rehearsed.Next(), device);
            const ClusterLogits known = [&] {
                const torch::NoGradGuard noGrad;
                return original->Run(other, originalStates);
            }();
            loss = loss + training.rehearsalWeight *
                              LossOfRehearsal(network->Run(other, rehearsedStates), known) /
                              other.runOfServer.size(0);
        }
        if (!std::isfinite(loss.item<double>()))
        {
            throw std::runtime_error("the training of the cluster network diverged: expected a "
                                     "finite loss, a lower learning-rate may help");
        }
        optimiser.param_groups().front().options().set_lr(training.learningRate *
                                                          RateAt(step, steps));
        optimiser.zero_grad();
        loss.backward();
        torch::nn::utils::clip_grad_norm_(network->parameters(), 1);
        optimiser.step();
        training.progress(step + 1, steps, loss.item<double>());
    }
    return StoreParameters(*network);
}

} // namespace ns3::neural
