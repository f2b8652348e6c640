// SPDX-License-Identifier: MIT
#ifndef SPOOL_H
#define SPOOL_H

#include "temporary-file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <unistd.h>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * A list that grows with a run, while its memory does not: all but its newest items wait in a
 * temporary file without a name. Functions throw std::runtime_error where that file fails.
 */
template <typename Item, std::size_t BLOCK = (std::size_t{1} << 18) / sizeof(Item)>
class Spool
{
    static_assert(std::is_trivially_copyable_v<Item>);

  public:
    Spool() = default;

    Spool(const Spool& other)
    {
        other.ForEach([this](const Item& item) { Add(item); });
    }

    Spool(Spool&&) noexcept = default;

    Spool& operator=(Spool other) noexcept
    {
        m_file = std::move(other.m_file);
        m_stored = other.m_stored;
        m_newest = std::move(other.m_newest);
        return *this;
    }

    std::size_t Size() const
    {
        return m_stored + m_newest.size();
    }

    void Add(const Item& item)
    {
        if (m_newest.size() == BLOCK)
        {
            Store(m_stored, m_newest.data(), BLOCK);
            m_stored += BLOCK;
            m_newest.clear();
        }
        m_newest.push_back(item);
    }

    void Append(std::span<const Item> items)
    {
        for (const Item& item : items)
        {
            Add(item);
        }
    }

    /** Copies the items from a place on, of which there are enough. */
    void Read(std::size_t place, std::span<Item> items) const
    {
        const std::size_t stored = std::min(items.size(), m_stored - std::min(place, m_stored));
        if (stored > 0)
        {
            const auto bytes = static_cast<ssize_t>(stored * sizeof(Item));
            Check(pread(fileno(m_file.get()), items.data(), bytes, place * sizeof(Item)) == bytes);
        }
        for (std::size_t i = stored; i < items.size(); ++i)
        {
            items[i] = m_newest[place + i - m_stored];
        }
    }

    /** Replaces the item at a place below Size(). */
    void Set(std::size_t place, const Item& item)
    {
        if (place < m_stored)
        {
            Store(place, &item, 1);
        }
        else
        {
            m_newest[place - m_stored] = item;
        }
    }

    /** Calls a function with each item, in order. */
    template <typename Visit>
    void ForEach(const Visit& visit) const
    {
        std::vector<Item> block(m_stored > 0 ? BLOCK : 0);
        for (std::size_t place = 0; place < m_stored; place += BLOCK)
        {
            Read(place, block);
            for (const Item& item : block)
            {
                visit(item);
            }
        }
        for (const Item& item : m_newest)
        {
            visit(item);
        }
    }

  private:
    struct Closer
    {
        void operator()(std::FILE* file) const
        {
            std::fclose(file);
        }
    };

    static void Check(bool isDone)
    {
        if (!isDone)
        {
            throw std::runtime_error(std::string("a long run needs a temporary file in ") +
                                     TemporaryFolder() + ": " + std::strerror(errno));
        }
    }

    void Store(std::size_t place, const Item* items, std::size_t count)
    {
        if (!m_file)
        {
            m_file.reset(OpenTemporaryFile());
            Check(m_file != nullptr);
        }
        errno = ENOSPC; // a short write sets none
        const auto bytes = static_cast<ssize_t>(count * sizeof(Item));
        Check(pwrite(fileno(m_file.get()), items, bytes, place * sizeof(Item)) == bytes);
    }

    std::unique_ptr<std::FILE, Closer> m_file;
    std::size_t m_stored{0}; //!< items in the file, whole blocks
    std::vector<Item> m_newest;
};

} // namespace ns3

#endif /* SPOOL_H */
