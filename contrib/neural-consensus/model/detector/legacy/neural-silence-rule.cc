// SPDX-License-Identifier: MIT
#include "model/detector/features/silence-watch.h"
#include "model/detector/observer/neural-suspicion-rule.h"
#include "model/environment/host/nanos.h"
#include "silence-limit.h"

#include "ns3/node-clock.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <array>

namespace ns3
{

/**
 * What Mistakes means to a model without a forecast, as of version 4 and earlier: a peer is
 * suspected after a silence that is rare by a record of silences (neural::ToleratedSilence()).
 * While that record is young, a silent peer is also suspected if it is reported in SuspectClasses.
 */
class NeuralFailureDetector::SilenceRule : public ClassifierRule
{
  public:
    using ClassifierRule::ClassifierRule;

    void SetUp(bool up) override;
    void OnArrival(std::size_t index, const detection::PeerArrival& arrival) override;
    void OnRow(std::size_t index) override;

  private:
    /** Before, there is little that a silence could be compared with. */
    static constexpr std::chrono::seconds LEARNING{60};

    struct Patience
    {
        std::array<std::chrono::nanoseconds, 2> byScope{}; //!< by SilenceScope
        std::chrono::nanoseconds made{};                   //!< own clock
    };

    bool Suspects(std::size_t index, double level) const override;
    std::chrono::nanoseconds EndOfPatience(std::size_t index) override;
    void MakePatience(std::size_t index);

    void CheckOverdue(std::size_t /* index */) override
    {
    }

    std::vector<Patience> m_patience{m_watches.size()}; //!< by index
};

std::unique_ptr<NeuralFailureDetector::Rule>
NeuralFailureDetector::MakeSilenceRule()
{
    m_observer->KeepSilences();
    return std::make_unique<SilenceRule>(*this);
}

void
NeuralFailureDetector::SilenceRule::SetUp(bool up)
{
    ClassifierRule::SetUp(up);
    for (Patience& patience : m_patience)
    {
        patience.byScope.fill(ToNanos(m_longest));
    }
}

void
NeuralFailureDetector::SilenceRule::OnRow(std::size_t index)
{
    Watch& watch = m_watches[index];
    if (watch.silent && EndOfPatience(index) > m_detector.m_observer->GetClock()->Monotonic())
    {
        // Others have heard the peer since.
        watch.silent = false;
        m_detector.Trust(m_detector.m_targets[index]);
        CheckSilence(index);
    }
}

void
NeuralFailureDetector::SilenceRule::OnArrival(std::size_t index,
                                              const detection::PeerArrival& /* arrival */)
{
    Watch& watch = m_watches[index];
    // A silence has ended, or the patience has become shorter.
    if (watch.silent || m_detector.m_observer->GetClock()->UntilMonotonic(EndOfPatience(index)) <
                            Simulator::GetDelayLeft(watch.hard))
    {
        watch.silent = false;
        CheckSilence(index);
    }
    if (Target& target = m_detector.m_targets[index]; target.suspected)
    {
        m_detector.Trust(target);
    }
}

bool
NeuralFailureDetector::SilenceRule::Suspects(std::size_t index, double /* level */) const
{
    const NeuralObserver& observer = *m_detector.m_observer;
    const std::chrono::nanoseconds now = observer.GetClock()->Monotonic();
    const auto lastSign = observer.GetSilences(NeuralObserver::SilenceScope::ALONE).LastSign(index);
    const std::optional<NeuralVerdict>& verdict = m_detector.m_targets[index].verdict;
    return verdict && now - m_born < LEARNING &&
           now - lastSign >= 2 * ToNanos(observer.GetHeartbeatInterval()) &&
           m_detector.m_suspect.at(static_cast<std::size_t>(verdict->failureClass));
}

std::chrono::nanoseconds
NeuralFailureDetector::SilenceRule::EndOfPatience(std::size_t index)
{
    Patience& own = m_patience[index];
    // Making it costs more than a message, and it changes slowly.
    const std::chrono::nanoseconds now = m_detector.m_observer->GetClock()->Monotonic();
    if (now - own.made >= std::chrono::seconds(1))
    {
        own.made = now;
        MakePatience(index);
    }
    const auto end = [&](NeuralObserver::SilenceScope scope) {
        return m_detector.m_observer->GetSilences(scope).LastSign(index) +
               own.byScope[static_cast<std::size_t>(scope)];
    };
    const std::chrono::nanoseconds alone = end(NeuralObserver::SilenceScope::ALONE);
    return m_detector.m_service->GetProfile() == neural::Profile::CORE
               ? alone
               : std::min(alone, end(NeuralObserver::SilenceScope::TOGETHER));
}

void
NeuralFailureDetector::SilenceRule::MakePatience(std::size_t index)
{
    Patience& own = m_patience[index];
    // Once it has learnt for a while it is wrong up to twice as often as later, so it allows itself
    // less.
    constexpr std::chrono::duration<double> GROWN{600};
    const bool hearsOthers = m_detector.m_service->GetProfile() != neural::Profile::CORE;
    for (const auto scope :
         {NeuralObserver::SilenceScope::ALONE, NeuralObserver::SilenceScope::TOGETHER})
    {
        const neural::SilenceWatch& silences = m_detector.m_observer->GetSilences(scope);
        std::chrono::nanoseconds& patience = own.byScope[static_cast<std::size_t>(scope)];
        patience = ToNanos(m_longest);
        const std::chrono::nanoseconds age = own.made - silences.Begun();
        if (age >= LEARNING)
        {
            const double mistakes = m_detector.m_mistakes * std::min(1.0, age / GROWN);
            const double tolerated = neural::ToleratedSilence(silences.ScalesOf(index),
                                                              mistakes / (hearsOthers ? 2 : 1));
            patience =
                std::min(patience, std::chrono::nanoseconds(static_cast<int64_t>(tolerated * 1e9)));
        }
    }
}

} // namespace ns3
