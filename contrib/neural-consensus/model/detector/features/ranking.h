// SPDX-License-Identifier: MIT
#ifndef RANKING_H
#define RANKING_H

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

namespace ns3::neural
{

/**
 * The best of the values that peers offer. One liar can make the best value whatever it likes, but
 * not the second best.
 *
 * @tparam Better whether one value is better than another
 */
template <typename Value, typename Better = std::greater<Value>>
class Ranking
{
  public:
    /** @param value to rank; @param whose it is, for Without() */
    void Offer(Value value, std::size_t whose = SIZE_MAX)
    {
        Place entry{value, whose};
        for (std::size_t i = 0; i < m_places.size() && i <= m_count; ++i)
        {
            if (i == m_count || Better()(entry.value, m_places[i].value))
            {
                std::swap(m_places[i], entry);
            }
        }
        ++m_count;
    }

    /** @return how many were offered */
    std::size_t Count() const
    {
        return m_count;
    }

    /** @return the best value, Value{} where there is none */
    Value Best() const
    {
        return m_places[0].value;
    }

    /** @return the second best value, Value{} where there is none */
    Value Second() const
    {
        return m_places[1].value;
    }

    /** @return of three and more values the second best, of fewer the best */
    Value Credible() const
    {
        return m_count > 2 ? Second() : Best();
    }

    /** @return the two best values of all but one peer */
    Ranking Without(std::size_t whose) const
    {
        Ranking others;
        for (std::size_t i = 0; i < m_places.size() && i < m_count && others.m_count < 2; ++i)
        {
            if (m_places[i].whose != whose)
            {
                others.m_places[others.m_count++] = m_places[i];
            }
        }
        return others;
    }

  private:
    struct Place
    {
        Value value{};
        std::size_t whose{SIZE_MAX};
    };

    std::array<Place, 3> m_places; //!< the best first
    std::size_t m_count{0};
};

/** The lowest values first. */
using LowRanking = Ranking<float, std::less<float>>;

} // namespace ns3::neural

#endif /* RANKING_H */
