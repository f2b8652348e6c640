// SPDX-License-Identifier: MIT
#ifndef INCIDENT_EXPLAINER_H
#define INCIDENT_EXPLAINER_H

#include "cluster-odds.h"
#include "cluster-view.h"
#include "incident-book.h"
#include "learned-odds.h"
#include "pair-rescoring.h"

namespace ns3::neural
{

/**
 * Says why each incident of one detector was opened, and how far to trust it
 * (doc/design/diagnosis.md). It knows only the past, and changes no incident's words or times.
 */
class IncidentExplainer
{
  public:
    /** Call it before the first row. Without a model, only silences are explained. */
    void SetModel(PairModel model, Nanos tick);

    /** Takes what the receiver of a path sees of its sender. */
    void TakeRow(Nanos time, Path path, const std::vector<float>& row, const Readings& readings);

    /** The receiver of the path holds a proof that its sender has broken this rule. */
    void TakeProof(Path path, const std::string& rule);

    /**
     * To be called at each step of the diagnosis.
     * @param view of this step
     * @param odds of this step
     * @param learned has given these odds; null if they are pooled
     * @param events of this step, whose incidents get their explanations
     */
    void Step(const ClusterView& view,
              const ClusterOdds& odds,
              const LearnedOdds* learned,
              std::vector<IncidentBook::Event>& events);

    /** Gives an incident the explanations that it got with its words. */
    void Complete(Incident& incident) const;

  private:
    using Histories = std::map<Path, const PairHistory*>;

    struct Told
    {
        Incident incident;
        Nanos closedAt{Nanos::max()};
    };

    void NoteTroubles(Nanos now, const ClusterOdds& odds);
    void Explain(const ClusterView& view,
                 const ClusterOdds& odds,
                 const LearnedOdds* learned,
                 Incident& incident) const;
    void ExplainScore(const Histories& running,
                      const std::set<uint32_t>& sample,
                      const LearnedOdds* learned,
                      Incident& incident) const;
    Explanation ExplainProof(uint32_t liar) const;
    uint32_t OverlapsOf(const Incident& incident) const;

    std::optional<PairModel> m_model;
    Nanos m_tick{};
    std::map<Path, PairHistory> m_histories;
    std::map<Path, std::string> m_proofs;
    std::map<uint32_t, Told> m_told; //!< by number: those that are open, or were so recently
};

} // namespace ns3::neural

#endif /* INCIDENT_EXPLAINER_H */
