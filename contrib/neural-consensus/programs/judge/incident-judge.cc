// SPDX-License-Identifier: MIT
#include "incident-judge.h"

#include "congestion-claims.h"
#include "incident-causes.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

using neural::FailureClass;
using neural::Incident;
using Facts = std::vector<const TrueFact*>;

/** @return why a warning is wrong; nothing if it is none, or the crash has followed it */
std::string
FaultOfWarning(const Incident& incident, const TrueFact& fact)
{
    if (incident.failureClass != FailureClass::PRE_FAILURE ||
        (fact.crash && incident.known < *fact.crash))
    {
        return "";
    }
    return fact.crash ? "too late" : "only slow";
}

/** The judgement of one spell, and the facts that it accounts for. */
struct Ruling
{
    Ruling(JudgedIncident spell, Facts about)
        : judged(std::move(spell)),
          facts(std::move(about))
    {
        const auto isOfFullQueue = [](const TrueFact* fact) { return fact->isOfFullQueue; };
        if (!facts.empty() && judged.outcome != "wrong")
        {
            judged.isCongested = std::ranges::all_of(facts, isOfFullQueue);
        }
        for (const TrueFact* fact : facts)
        {
            judged.concerns.insert(fact->faults.begin(), fact->faults.end());
            if (!fact->due.IsEmpty())
            {
                judged.faults.insert(fact->faults.begin(), fact->faults.end());
            }
        }
    }

    JudgedIncident judged;
    Facts facts;
};

/** @return 0 for a true incident, and more the less of it is true */
int
FalsityOf(const JudgedIncident& judged)
{
    if (judged.outcome == "wrong")
    {
        return judged.isBaseless ? 3 : 2;
    }
    return judged.outcome == "partly right" ? 1 : 0;
}

class Judge
{
  public:
    Judge(const std::vector<Incident>& incidents, const ClusterTruth& truth);

    /** Takes the spells of all incidents by their start. */
    Ruling Take(const Incident& incident);
    /** @return the row of an incident, from the rulings on its spells */
    JudgedIncident Conclude(const std::vector<Ruling>& spells);
    /** @return the faults, or their rests, that none of the incidents concerns */
    std::vector<JudgedIncident> Missed();

  private:
    /** What the diagnosis has made of one fact. */
    struct Account
    {
        std::set<Condition> told;    //!< by all true incidents together
        std::set<std::string> named; //!< the words of the right incidents so far
        std::optional<Nanos> noticedUntil;
    };

    Facts FactsAround(const Incident& incident) const;
    bool HasInjectedCause(const Incident& incident, const IncidentClaims& claims) const;
    bool IsToldInFull(const TrueFact& fact);
    std::string WordsOf(const TrueFact& fact);
    JudgedIncident Accept(const Incident& incident, const Facts& facts);
    Ruling Reject(const Incident& incident, const IncidentClaims& claims);
    void Notice(const Ruling& spell, JudgedIncident& row);

    const ClusterTruth& m_truth;
    std::map<const TrueFact*, Account> m_accounts;
    std::map<const TrueFact*, std::string> m_words; //!< which take as long as the fact is
};

Judge::Judge(const std::vector<Incident>& incidents, const ClusterTruth& truth)
    : m_truth(truth)
{
    for (const Incident& incident : incidents)
    {
        if (const IncidentClaims claims(incident, truth); claims.AreTrue())
        {
            for (const TrueFact* fact : FactsAround(incident))
            {
                m_accounts[fact].told.merge(claims.PartsOf(*fact));
            }
        }
    }
}

Facts
Judge::FactsAround(const Incident& incident) const
{
    return m_truth.FactsIn(incident.span.Widened(EXPLAINS_WITHIN));
}

bool
Judge::IsToldInFull(const TrueFact& fact)
{
    return std::ranges::all_of(fact.parts, [&](const auto& part) {
        return m_accounts[&fact].told.contains(part.first) ||
               !m_truth.IsEssential(fact, part.first);
    });
}

std::string
Judge::WordsOf(const TrueFact& fact)
{
    if (fact.faults.empty())
    {
        return fact.isOfFullQueue          ? "a full queue"
               : fact.incident.server == 0 ? "an outage of the network"
                                           : Describe(fact.incident) + " (not injected)";
    }
    std::string& words = m_words[&fact];
    if (words.empty())
    {
        words = Describe(fact.incident) + (m_truth.IsSharedByAll(fact)
                                               ? " (all servers alike, and slow is relative)"
                                           : m_truth.IsIdentifiable(fact)   ? ""
                                           : m_truth.LooksLikeAnother(fact) ? LOOKS_ALIKE
                                                                            : TOO_FAINT);
    }
    return words;
}

Ruling
Judge::Take(const Incident& incident)
{
    const IncidentClaims claims(incident, m_truth);
    Facts named;
    if (claims.AreTrue())
    {
        for (const TrueFact* fact : FactsAround(incident))
        {
            if (claims.TellsOf(*fact) && IsToldInFull(*fact) &&
                FaultOfWarning(incident, *fact).empty())
            {
                named.push_back(fact);
            }
        }
    }
    if (!named.empty())
    {
        return {Accept(incident, named), named};
    }
    Ruling ruling = Reject(incident, claims);
    JudgedIncident& judged = ruling.judged;
    if (judged.outcome == "wrong" && !HasInjectedCause(incident, claims))
    {
        judged.isBaseless = true;
    }
    else if (judged.outcome != "right")
    {
        judged.overstay = OverstayOf(incident, m_truth);
    }
    return ruling;
}

bool
Judge::HasInjectedCause(const Incident& incident, const IncidentClaims& claims) const
{
    const Facts facts = FactsAround(incident);
    return std::ranges::any_of(facts, [&](const TrueFact* fact) {
        return m_truth.IsInjected(*fact) && (claims.TellsOf(*fact) || Explains(*fact, incident));
    });
}

JudgedIncident
Judge::Accept(const Incident& incident, const Facts& facts)
{
    Incident plain = incident;
    plain.times = 1;
    plain.detail =
        plain.failureClass == FailureClass::BYZANTINE ? Incident::Detail::NONE : plain.detail;
    // The delay counts from the latest fault that had begun, until the final words were known.
    const auto rank = [&](const TrueFact* fact) {
        const Nanos start = fact->incident.span.start;
        return std::tuple(!fact->faults.empty(), start <= incident.span.start, start);
    };
    JudgedIncident right{incident, "right", "right"};
    const TrueFact* best = nullptr;
    for (const TrueFact* fact : facts)
    {
        if (!m_accounts[fact].named.insert(Describe(plain)).second)
        {
            continue;
        }
        best = !best || rank(fact) > rank(best) ? fact : best;
        for (const std::size_t place : fact->faults)
        {
            if (fact->incident.span.start <= incident.known)
            {
                right.delays.emplace(place, incident.known - fact->incident.span.start);
            }
        }
    }
    if (!best)
    {
        return {incident, "repeated", "the same fault again"};
    }
    if (best->faults.empty())
    {
        return {incident, "right", "right: " + WordsOf(*best)};
    }
    if (const Nanos delay = incident.known - best->incident.span.start; delay >= Nanos{})
    {
        right.truth = "right, after " + InTenths(delay) + " s";
    }
    if (incident.failureClass == FailureClass::PRE_FAILURE)
    {
        right.lead = *best->crash - incident.known;
        right.truth = "right, " + InTenths(*right.lead) + " s before the crash";
    }
    return right;
}

/** Sets an incident that names no fact correctly beside what explains it best. */
Ruling
Judge::Reject(const Incident& incident, const IncidentClaims& claims)
{
    const auto rank = [&](const TrueFact* fact) {
        const Incident& truth = fact->incident;
        const auto isSentOverIt = [&truth](Path path) {
            return path.from == truth.server || truth.paths.contains(path);
        };
        const bool hasPlace = incident.server != 0
                                  ? incident.server == truth.server
                                  : std::ranges::any_of(incident.paths, isSentOverIt);
        return std::tuple(claims.TellsOf(*fact),
                          hasPlace,
                          HasClassOf(incident, truth),
                          truth.span.Overlaps(incident.span),
                          !fact->faults.empty());
    };
    const TrueFact* best = nullptr;
    for (const TrueFact* fact : FactsAround(incident))
    {
        const bool comesTrue = !fact->faults.empty() && claims.TellsOf(*fact);
        if ((comesTrue || Explains(*fact, incident)) && (!best || rank(fact) > rank(best)))
        {
            best = fact;
        }
    }
    const bool tellsOfFault = best && !best->faults.empty() && claims.TellsOf(*best);
    if (!tellsOfFault && IsExplainedByCongestion(incident, m_truth))
    {
        return {{incident, "right", "right: congestion (not injected)", {}, false, true}, {}};
    }
    if (!best)
    {
        const bool blamesOwnLink =
            incident.cause == neural::FailureCause::LINK && !claims.WrongWords().empty();
        const std::string truth = blamesOwnLink ? claims.WrongWords() : "no fault";
        return {{incident, "wrong", "wrong: " + truth, {}, true}, {}};
    }
    if (!HasClassOf(incident, best->incident))
    {
        return {{incident, "wrong", "wrong: " + WordsOf(*best)}, {best}};
    }
    if (!claims.WrongWords().empty())
    {
        return {{incident, "wrong", "wrong: " + claims.WrongWords()}, {best}};
    }
    if (incident.failureClass == FailureClass::PRE_FAILURE && best->mayStillCrash)
    {
        return {{incident, "partly right", "partly right: the run ends first"}, {best}};
    }
    if (const std::string fault = FaultOfWarning(incident, *best); !fault.empty())
    {
        return {{incident, "wrong", "wrong: " + fault}, {best}};
    }
    std::string truth = claims.HaveHeld() ? claims.WrongTime() : "";
    if (truth.empty())
    {
        const Nanos end = best->incident.span.end;
        truth =
            WordsOf(*best) + (incident.span.start >= end ? ", until " + InTenths(end) + " s" : "");
    }
    return {{incident, "partly right", "partly right: " + truth}, {best}};
}

/** An incident is as true as its best spells, but one spell without a cause makes it baseless. */
JudgedIncident
Judge::Conclude(const std::vector<Ruling>& spells)
{
    const auto rank = [](const JudgedIncident& judged) {
        return std::tuple(FalsityOf(judged), judged.isCongested, judged.outcome != "right");
    };
    const auto isBetter = [&rank](const Ruling& a, const Ruling& b) {
        return rank(a.judged) < rank(b.judged);
    };
    const JudgedIncident& best = std::ranges::min_element(spells, isBetter)->judged;
    JudgedIncident row = best;
    row.incident = spells.back().judged.incident;
    row.incident.span.start = spells.front().judged.incident.span.start;
    for (const Ruling& spell : spells)
    {
        if (HaveSameWords(spell.judged.incident, row.incident))
        {
            row.incident.known = std::min(row.incident.known, spell.judged.incident.known);
        }
        if (FalsityOf(spell.judged) == FalsityOf(best))
        {
            Notice(spell, row);
        }
        if (spell.judged.isBaseless && !row.isBaseless)
        {
            row.isBaseless = true;
            row.isCongested = false;
            row.truth += "; no fault at " + InTenths(spell.judged.incident.span.start) + " s";
        }
    }
    return row;
}

/** Notes that a row accounts for the facts of a spell, so that they are not missed. */
void
Judge::Notice(const Ruling& spell, JudgedIncident& row)
{
    for (const TrueFact* fact : spell.facts)
    {
        std::optional<Nanos>& until = m_accounts[fact].noticedUntil;
        until = std::max(until.value_or(Nanos{}), spell.judged.incident.span.end);
    }
    row.concerns.insert(spell.judged.concerns.begin(), spell.judged.concerns.end());
    row.faults.insert(spell.judged.faults.begin(), spell.judged.faults.end());
}

std::vector<JudgedIncident>
Judge::Missed()
{
    std::vector<JudgedIncident> missed;
    for (const TrueFact& fact : m_truth.Facts())
    {
        const std::optional<Nanos> noticed = m_accounts[&fact].noticedUntil;
        const TimeSet rest = fact.due.Within({noticed.value_or(Nanos{}), Nanos::max()});
        if (rest.Length() > (noticed ? END_TOLERANCE : Nanos{}))
        {
            missed.push_back({fact.incident, "missed", "missed: " + WordsOf(fact), fact.faults});
            missed.back().incident.span = rest.Hull();
            missed.back().concerns = fact.faults;
        }
    }
    return missed;
}

} // namespace

Judgement
JudgeIncidents(const std::vector<Incident>& spells, const ClusterTruth& truth)
{
    Judge judge(spells, truth);
    Judgement judgement;
    std::vector<std::vector<Ruling>> rulings; // of each incident
    std::map<uint32_t, std::size_t> places;   // by its number
    for (const Incident& spell : spells)
    {
        if (spell.number == 0 || !places.contains(spell.number))
        {
            places[spell.number] = rulings.size();
            rulings.emplace_back();
        }
        const Ruling& ruling = rulings[places[spell.number]].emplace_back(judge.Take(spell));
        judgement.spells.push_back(ruling.judged);
    }
    std::vector<JudgedIncident>& rows = judgement.rows;
    for (const std::vector<Ruling>& own : rulings)
    {
        rows.push_back(judge.Conclude(own));
    }
    const std::vector<JudgedIncident> missed = judge.Missed();
    rows.insert(rows.end(), missed.begin(), missed.end());
    std::ranges::stable_sort(rows, [](const auto& a, const auto& b) {
        return a.incident.span.start < b.incident.span.start;
    });
    return judgement;
}

} // namespace ns3::judge
