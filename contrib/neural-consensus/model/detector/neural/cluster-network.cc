// SPDX-License-Identifier: MIT
#include "cluster-network.h"

#include <algorithm>
#include <functional>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

/** The mean and the maximum of vectors that are nowhere negative; zeros if there are none. */
class MeanAndMaximum
{
  public:
    explicit MeanAndMaximum(std::size_t size)
        : m_sum(size),
          m_maximum(size)
    {
    }

    void Add(const Values& values)
    {
        ++m_count;
        for (std::size_t i = 0; i < values.size(); ++i)
        {
            m_sum[i] += values[i];
            m_maximum[i] = std::max(m_maximum[i], values[i]);
        }
    }

    void AppendTo(Values& values) const
    {
        const auto count = static_cast<float>(std::max(m_count, 1));
        std::ranges::transform(m_sum, std::back_inserter(values), [count](float sum) {
            return sum / count;
        });
        values.append_range(m_maximum);
    }

  private:
    Values m_sum;
    Values m_maximum;
    int m_count{0};
};

void
AddTo(Values& sum, const Values& values)
{
    sum.resize(values.size());
    std::ranges::transform(sum, values, sum.begin(), std::plus<>());
}

std::size_t
HiddenUnitsOf(const std::vector<StoredTensor>& tensors)
{
    const auto bias = std::ranges::find(tensors, "encoder.bias", &StoredTensor::name);
    if (bias == tensors.end())
    {
        throw std::invalid_argument("cluster network: expected a tensor encoder.bias");
    }
    return bias->values.size();
}

ClusterNetwork::ServerOdds
OddsOf(const Dense& outputs, const Values& inputs)
{
    Values values;
    outputs.Run(inputs.data(), values);
    ClusterNetwork::ServerOdds odds{};
    std::ranges::copy(values, odds.begin());
    return odds;
}

} // namespace

ClusterNetwork::ClusterNetwork(const std::vector<StoredTensor>& tensors)
    : m_hidden(HiddenUnitsOf(tensors)),
      m_normaliser(NormaliserOfCluster(tensors)),
      m_encoder(tensors, "encoder", m_normaliser.Mean().size(), m_hidden),
      m_alone(tensors, "alone", m_hidden, SERVER_OUTPUTS),
      m_server(tensors, "server", 4 * m_hidden, m_hidden),
      m_cluster(tensors, "cluster", 2 * m_hidden, m_hidden),
      m_gru(tensors, m_hidden),
      m_head(tensors, "head", m_hidden, m_hidden),
      m_outputs(tensors, "outputs", m_hidden, SERVER_OUTPUTS),
      m_linkRows(tensors, "link_rows", m_hidden, LINK_UNITS),
      m_linkEnds(tensors, "link_ends", m_hidden, LINK_UNITS),
      m_linkOutput(tensors, "link_output", LINK_UNITS, 1)
{
}

ClusterNetwork::Odds
ClusterNetwork::Step(const std::vector<Row>& rows)
{
    struct Server
    {
        MeanAndMaximum about;
        MeanAndMaximum own;
        Values input{};
        Values asEnd{}; //!< of a link
    };

    std::map<uint32_t, Server> servers;
    const auto serverOf = [&](uint32_t id) -> Server& {
        if (!servers.contains(id))
        {
            servers.emplace(id, Server{MeanAndMaximum(m_hidden), MeanAndMaximum(m_hidden)});
        }
        return servers.at(id);
    };
    Odds odds;
    std::map<std::pair<uint32_t, uint32_t>, Values> links;
    std::map<std::pair<uint32_t, uint32_t>, int> rowsOfLinks;
    Values features(m_normaliser.Mean().size());
    Values layer;
    for (const auto& [pair, raw] : rows)
    {
        m_normaliser.Apply(raw, features.data(), 1);
        m_encoder.Run(features.data(), layer);
        Rectify(layer);
        serverOf(pair.peer).about.Add(layer);
        serverOf(pair.observer).own.Add(layer);
        const auto link = std::minmax(pair.peer, pair.observer);
        AddTo(links[link], layer);
        ++rowsOfLinks[link];
        odds.alone[pair.peer].push_back(OddsOf(m_alone, layer));
    }

    MeanAndMaximum all(m_hidden);
    for (auto& [id, server] : servers)
    {
        layer.clear();
        server.about.AppendTo(layer);
        server.own.AppendTo(layer);
        m_server.Run(layer.data(), server.input);
        Rectify(server.input);
        all.Add(server.input);
    }
    layer.clear();
    all.AppendTo(layer);
    Values context;
    m_cluster.Run(layer.data(), context);

    for (auto& [id, server] : servers)
    {
        AddTo(server.input, context);
        Rectify(server.input);
        Values& state = m_states.try_emplace(id, m_hidden).first->second;
        m_gru.Advance(server.input.data(), state.data(), state.data());
        m_linkEnds.Run(state.data(), server.asEnd);
        if (odds.alone.contains(id))
        {
            m_head.Run(state.data(), layer);
            Rectify(layer);
            odds.servers[id] = OddsOf(m_outputs, layer);
        }
    }

    Values output;
    for (auto& [link, encoded] : links)
    {
        if (rowsOfLinks.at(link) == 1) // as with --watch; that row stands for both
        {
            AddTo(encoded, encoded);
        }
        m_linkRows.Run(encoded.data(), layer);
        AddTo(layer, servers.at(link.first).asEnd);
        AddTo(layer, servers.at(link.second).asEnd);
        Rectify(layer);
        m_linkOutput.Run(layer.data(), output);
        odds.links[link] = output.front();
    }
    return odds;
}

const ClusterNetwork::States&
ClusterNetwork::GetStates() const
{
    return m_states;
}

void
ClusterNetwork::SetStates(States states)
{
    m_states = std::move(states);
}

Normaliser
NormaliserOfCluster(const std::vector<StoredTensor>& tensors)
{
    const std::size_t features = FeatureNames(Profile::VITALS).size();
    return {FindTensor(tensors, "mean", {features}), FindTensor(tensors, "scale", {features})};
}

std::shared_ptr<const ClusterNetwork>
ClusterNetworkOf(const StoredModel& model)
{
    return model.cluster.empty() ? nullptr : std::make_shared<ClusterNetwork>(model.cluster);
}

} // namespace ns3::neural
