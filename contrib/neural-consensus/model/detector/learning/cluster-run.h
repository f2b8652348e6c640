// SPDX-License-Identifier: MIT
#ifndef CLUSTER_RUN_H
#define CLUSTER_RUN_H

#include "model/detector/neural/cluster-layout.h"
#include "model/detector/neural/normaliser.h"
#include "neural-corpus.h"

namespace ns3::neural
{

/** A run as the cluster network learns from it. Servers count from 0 here. */
struct ClusterRun
{
    /** What an output should say at one step. */
    enum Label : int8_t
    {
        ANY = -1,
        NO,
        YES
    };

    using Ends = std::pair<uint32_t, uint32_t>;

    /** A normalised feature is stored in one byte, as so many units. */
    static constexpr float UNITS = 127 / Normaliser::CLIP;

    std::size_t steps{0};
    uint32_t servers{0};
    std::vector<Ends> pairs;         //!< observer and peer, sorted
    std::vector<Ends> links;         //!< the lower end first, sorted
    std::vector<int8_t> rows;        //!< [steps, pairs, features]
    std::vector<int8_t> isPresent;   //!< [steps, pairs]: whether the observer ran
    std::vector<Label> serverLabels; //!< [steps, servers, SERVER_OUTPUTS]
    std::vector<Label> linkLabels;   //!< [steps, links]
};

/** @return nothing unless the run has its states, and all features of the profile VITALS */
std::optional<ClusterRun> ToClusterRun(const CorpusRun& run, const Normaliser& normaliser);

} // namespace ns3::neural

#endif /* CLUSTER_RUN_H */
