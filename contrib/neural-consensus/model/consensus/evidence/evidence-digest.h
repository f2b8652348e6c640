#ifndef EVIDENCE_DIGEST_H
#define EVIDENCE_DIGEST_H

#include "evidence-statement.h"

#include <vector>

namespace ns3::evidence
{

/** Entries of one leader, term and creating term, at indices a power of two apart. */
class EntryRun
{
  public:
    static constexpr uint32_t MAX_COUNT = 255;
    static constexpr uint32_t MAX_SHIFT = 15; //!< of the power of two between indices

    EntryRun() = default;

    /** @param first begins the run */
    explicit EntryRun(const Holds& first);

    /** @return whether the entry goes on with the run, which then has it */
    bool Extend(const Holds& next);

    uint32_t GetCount() const;
    uint32_t GetShift() const;

  private:
    Holds m_first;
    uint32_t m_count{0};
    uint32_t m_shift{0};
};

/**
 * What a server tells another of statements that it received, in their signers' own words. Bounded
 * in bytes, so that it fits into one packet with the heartbeat that carries it.
 */
class Digest
{
  public:
    // Bytes on the wire (evidence-codec.h)
    static constexpr uint32_t VOTE_SIZE = 1 + 2 + 8 + 2 + 8;
    static constexpr uint32_t LEADS_SIZE = 1 + 2 + 8 + 32 + 8 + 8;
    static constexpr uint32_t ACK_SIZE = 1 + 2 + 8 + 2 + 8 + 8 + 8 + 8;
    static constexpr uint32_t RUN_SIZE = 1 + 2 + 8 + 8 + 8 + 1 + 1; //!< without its entries
    static constexpr uint32_t ENTRY_SIZE = 8 + 8;                   //!< an entry of a run
    static constexpr uint32_t VOTES_SIZE = 1 + 1 + 8 + 4 + 8 + 32 + 8;
    static constexpr uint32_t PROPOSAL_SIZE = 1 + 2 + 8 + 4 + 8 + 4 + 8;
    static constexpr uint32_t MAX_BYTES = 1344; //!< with heartbeat, UDP and IP below 1500

    /**
     * Votes of validators for the same value at one position become one statement.
     * @return false if there is no room for the statement, which is then not in it
     */
    bool Add(const Statement& statement);

    /** @param bytes that it may have from now on, at most MAX_BYTES; Clear() keeps them */
    void SetLimit(uint32_t bytes);

    /** @return bytes that there is room for */
    uint32_t GetRoom() const;

    /** @return in the order in which they were added */
    const std::vector<Statement>& GetStatements() const;

    /** @return bytes on the wire */
    uint32_t GetSize() const;

    /** Empties it and keeps its memory. */
    void Clear();

    bool operator==(const Digest& o) const;

  private:
    bool Join(const AggregateVote& vote);

    std::vector<Statement> m_statements;
    EntryRun m_run; //!< that the last statements make, if they are entries
    uint32_t m_size{0};
    uint32_t m_limit{MAX_BYTES};
};

/**
 * Chooses of more than there is room for, so that witnesses under different load choose common
 * ones: those whose index is a multiple of the smallest power of two with which they have room, or
 * the largest with which any are left.
 * @param room for how much
 * @param sizeOf takes a mask and returns the size of all whose index has none of its bits
 * @return the mask
 */
template <class SizeOf>
uint64_t
ChooseSample(uint64_t room, const SizeOf& sizeOf)
{
    constexpr uint64_t MAX_MASK = 1023;
    uint64_t mask = 0;
    for (uint64_t size = sizeOf(mask); size > room && mask <= MAX_MASK;)
    {
        const uint64_t next = 2 * mask + 1;
        size = sizeOf(next);
        if (size == 0)
        {
            break; // better some of the former than none
        }
        mask = next;
    }
    return mask;
}

} // namespace ns3::evidence

#endif /* EVIDENCE_DIGEST_H */
