// SPDX-License-Identifier: MIT
#ifndef TESTIMONIES_H
#define TESTIMONIES_H

#include "model/detector/classical/witness-report.h"
#include "panel-scales.h"

#include "ns3/peer-arrival.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::neural
{

/** Witnesses that are listened to at a time: all of a cluster of nine, the largest in training. */
constexpr std::size_t MOST_WITNESSES = 8;

/** What a witness, a third server, said last of a server. */
struct Testimony
{
    /** @return how long ago it is by now what the report gave as so long ago */
    Nanos Since(Nanos now, uint8_t code) const;

    /** @return whether the witness has ever heard the server */
    bool HasHeard() const
    {
        return report.heard != detection::LogCode::NONE;
    }

    uint32_t witness{0};
    Nanos at{}; //!< when it arrived
    detection::WitnessReport report;
    detection::PeerStatus claimed; //!< by the server, to the witness
    Nanos told{};                  //!< witness's clock when it said so
    std::optional<Nanos> heard;    //!< when the server last spoke to the witness
};

/** What all witnesses say of one server: of a peer, or of the observer itself. */
class Testimonies
{
  public:
    /** @param period of heartbeats */
    explicit Testimonies(Nanos period)
        : m_period(period)
    {
    }

    /** Takes a report on the server that came with a heartbeat. */
    void Take(const detection::PeerArrival& heartbeat, const detection::WitnessReport& report);

    /** @return what one witness said, however long ago; null for nothing */
    const Testimony* Of(uint32_t witness) const;

    /** Calls `take` with the first MOST_WITNESSES testimonies that are recent enough to count. */
    template <typename Take>
    void ForEachFresh(Nanos now, const Take& take) const
    {
        std::size_t taken = 0;
        for (auto each = m_all.begin(); each != m_all.end() && taken < MOST_WITNESSES; ++each)
        {
            if (IsFresh(*each, now))
            {
                take(*each);
                ++taken;
            }
        }
    }

    /** @return the low WitnessReport::delay of all witnesses but one, if there are any */
    std::optional<float> LowDelay(Nanos now, uint32_t except = 0) const;

    /** @return the least share of the server's heartbeats that any witness misses, or 0 */
    float LeastLost(Nanos now) const;

    /** Of a peer that has been silent for so many seconds: fills the columns on its witnesses. */
    void FillOfPeer(Nanos now, float ownSilence, float* row) const;

    /** Of the observer: fills the columns on how it is heard, after FillOfPeer() for this peer. */
    void FillOfObserver(uint32_t peer, Nanos now, float* row) const;

  private:
    bool IsFresh(const Testimony& testimony, Nanos now) const
    {
        return now - testimony.at <= FRESH_PERIODS * m_period;
    }

    std::ptrdiff_t PlaceOf(uint32_t witness) const;

    Nanos m_period;
    std::vector<uint32_t> m_witnesses; //!< ascending
    std::vector<Testimony> m_all;      //!< in the same order
};

} // namespace ns3::neural

#endif /* TESTIMONIES_H */
