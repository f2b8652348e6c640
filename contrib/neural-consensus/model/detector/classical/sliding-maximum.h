#ifndef SLIDING_MAXIMUM_H
#define SLIDING_MAXIMUM_H

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace ns3::detection
{

/**
 * The largest of the values that were added within a span, in constant memory and time. A value
 * counts for the whole span, and for up to a piece of it longer.
 *
 * @tparam Value a number or a time; Value{} is the least
 * @tparam PIECES that the span is cut into
 */
template <typename Value, std::size_t PIECES>
class SlidingMaximum
{
  public:
    /** @param span to look back on, at least PIECES ns */
    explicit SlidingMaximum(Nanos span)
        : m_length(span / static_cast<int64_t>(PIECES))
    {
    }

    /**
     * @param now not before the last one
     * @param value from Value{} up
     */
    void Add(Nanos now, Value value)
    {
        const int64_t number = now / m_length;
        Piece& piece = m_pieces[static_cast<std::size_t>(number) % (PIECES + 1)];
        piece = piece.number == number ? Piece{number, std::max(piece.value, value)}
                                       : Piece{number, value};
    }

    /** @return the largest value, Value{} where there is none above it */
    Value Get(Nanos now) const
    {
        const int64_t oldest = now / m_length - static_cast<int64_t>(PIECES);
        Value most{};
        for (const Piece& piece : m_pieces)
        {
            most = piece.number >= oldest ? std::max(most, piece.value) : most;
        }
        return most;
    }

  private:
    struct Piece
    {
        int64_t number{-1};
        Value value{};
    };

    Nanos m_length;                         //!< of a piece
    std::array<Piece, PIECES + 1> m_pieces; //!< by number modulo their count; the present one too
};

} // namespace ns3::detection

#endif /* SLIDING_MAXIMUM_H */
