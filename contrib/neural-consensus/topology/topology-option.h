// SPDX-License-Identifier: MIT
#ifndef TOPOLOGY_OPTION_H
#define TOPOLOGY_OPTION_H

#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace ns3
{

/**
 * A setting that a topology has to apply itself. It is used like a std::optional, and notes when
 * it or a copy is read. A run can thus refuse a setting that its topology ignores.
 */
template <typename T>
class TopologyOption
{
  public:
    TopologyOption() = default;

    /** @param value a T, a std::optional of it, or std::nullopt */
    template <typename Value>
        requires(!std::is_same_v<std::decay_t<Value>, TopologyOption> &&
                 std::is_convertible_v<Value, std::optional<T>>)
    TopologyOption(Value&& value)
        : m_value(std::forward<Value>(value))
    {
    }

    operator const std::optional<T>&() const
    {
        return Read();
    }

    explicit operator bool() const
    {
        return has_value();
    }

    const T& operator*() const
    {
        return *Read();
    }

    const T* operator->() const
    {
        return &*Read();
    }

    // NOLINTBEGIN(readability-identifier-naming): the names of std::optional
    bool has_value() const
    {
        return Read().has_value();
    }

    const T& value() const
    {
        return Read().value();
    }

    template <typename Value>
    T value_or(Value&& otherwise) const
    {
        return Read().value_or(std::forward<Value>(otherwise));
    }

    // NOLINTEND(readability-identifier-naming)

    /** Forgets all earlier reads. */
    void MarkUnread() const
    {
        *m_isRead = false;
    }

    /** @return whether it has a value, and has not been read since MarkUnread() */
    bool IsIgnored() const
    {
        return m_value && !*m_isRead;
    }

  private:
    const std::optional<T>& Read() const
    {
        *m_isRead = true;
        return m_value;
    }

    std::optional<T> m_value;
    std::shared_ptr<bool> m_isRead{std::make_shared<bool>(false)}; //!< shared by all copies
};

} // namespace ns3

#endif /* TOPOLOGY_OPTION_H */
