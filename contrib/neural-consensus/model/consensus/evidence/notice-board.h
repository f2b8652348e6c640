#ifndef NOTICE_BOARD_H
#define NOTICE_BOARD_H

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace ns3::evidence
{

/**
 * The latest of many notices, each of which is told to each peer twice, should a heartbeat be lost.
 * @tparam Notice can be compared
 * @tparam KEPT how many there are at most
 */
template <class Notice, std::size_t KEPT>
class NoticeBoard
{
  public:
    /** How many notices one peer was told. */
    struct ToldCount
    {
        uint64_t once{0};
        uint64_t twice{0};
    };

    /** @return false if the notice is there already */
    bool Add(const Notice& notice)
    {
        if (std::ranges::contains(m_notices, notice))
        {
            return false;
        }
        if (m_notices.size() < KEPT)
        {
            m_notices.push_back(notice);
        }
        else
        {
            m_notices[m_added % KEPT] = notice;
        }
        ++m_added;
        return true;
    }

    /** @return what is there, in no order */
    const std::vector<Notice>& GetAll() const
    {
        return m_notices;
    }

    /**
     * @param told what the peer was told before, and is now
     * @param most at most so many notices
     * @param tell gets each of them; returns false if there was no room for it
     */
    template <class Tell>
    void TellNext(ToldCount& told, std::size_t most, const Tell& tell) const
    {
        const uint64_t oldest = m_added - m_notices.size();
        uint64_t next = std::max(told.twice, oldest);
        const uint64_t end = std::min<uint64_t>(m_added, next + most);
        while (next < end && tell(m_notices[next % KEPT]))
        {
            ++next;
        }
        told.twice = std::min(told.once, next);
        told.once = std::max(told.once, next);
    }

  private:
    std::vector<Notice> m_notices; //!< by number modulo KEPT
    uint64_t m_added{0};
};

} // namespace ns3::evidence

#endif /* NOTICE_BOARD_H */
