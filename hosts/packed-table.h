// SPDX-License-Identifier: MIT
#ifndef HOSTS_PACKED_TABLE_H
#define HOSTS_PACKED_TABLE_H

#include <cstdint>
#include <functional>
#include <string>

namespace hosts
{

/**
 * A table that grows, compressed by gzip. What is written becomes a part of its own that is
 * appended whole or not at all, so that a crash costs no more than the rows since then. Others may
 * rename or empty the file at any time: the table then begins anew with its header.
 */
class PackedTable
{
  public:
    /**
     * What a crash left unfinished at the end of the file goes.
     * @throws std::runtime_error where it is another file
     */
    PackedTable(std::string path, const std::string& header);

    /**
     * @param rows each with its end; they are dropped if those of hours could not be written
     * @param comment for the head of their part, which readers of the text do not see
     */
    void Add(const std::string& rows, const std::string& comment = {});

    /** @throws std::runtime_error where the rows cannot be written; they wait for the next time */
    void Write();

    /** Forgets the rows that wait. */
    void Drop();

    /**
     * Has a listener hear the rows in about so many bytes at the end of the file.
     * @return the comment of the last part
     */
    std::string Replay(uint64_t bytes,
                       const std::function<void(const std::string&)>& listener) const;

    /** @return of the file, 0 if there is none */
    uint64_t Size() const;

  private:
    void CheckHeader() const;

    std::string m_path;
    std::string m_header;  //!< with its end
    std::string m_comment; //!< the latest one, which a header gets, too
    std::string m_waiting; //!< parts that are not written
};

} // namespace hosts

#endif /* HOSTS_PACKED_TABLE_H */
