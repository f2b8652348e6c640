#ifndef SILENCE_RECORD_H
#define SILENCE_RECORD_H

#include "peer-arrival.h"
#include "sliding-maximum.h"

#include <optional>

namespace ns3::detection
{

/**
 * The longest silence that an observer met of late, of one peer or of several. Silence is the time
 * between two new heartbeats of one peer.
 *
 * Constant memory: a silence counts for the window, and for up to a twentieth of it longer.
 */
class SilenceRecord
{
  public:
    /** @param window to look back on, at least 20 ns */
    explicit SilenceRecord(Nanos window)
        : m_window(window),
          m_silences(window)
    {
    }

    /**
     * A silence has ended. After a window without any the record begins anew, and also where the
     * clock was set back to before its beginning.
     *
     * @param now on the observer's clock
     * @param silence from 0 up
     */
    void Add(Nanos now, Nanos silence)
    {
        if (!m_begun || now < *m_begun || Longest(now) == Nanos(0))
        {
            m_silences = Silences(m_window);
            m_begun = now;
        }
        m_silences.Add(now - *m_begun, silence);
    }

    /** @return the longest silence, 0 where there was none */
    Nanos Longest(Nanos now) const
    {
        return m_silences.Get(Age(now));
    }

    /** @return how long ago the first silence ended, 0 where there was none */
    Nanos Age(Nanos now) const
    {
        return m_begun ? now - *m_begun : Nanos(0);
    }

  private:
    using Silences = SlidingMaximum<Nanos, 20>;

    Nanos m_window;               //!< to look back on
    std::optional<Nanos> m_begun; //!< when the first silence ended
    Silences m_silences;          //!< by age of the record
};

} // namespace ns3::detection

#endif /* SILENCE_RECORD_H */
