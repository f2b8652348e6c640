// SPDX-License-Identifier: MIT
#ifndef JSON_LISTS_H
#define JSON_LISTS_H

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>

/**
 * @file
 * Lists that take little room in a report.
 */
namespace ns3
{

/** Times in order, written as the steps from one to the next. */
class Steps
{
  public:
    void Add(int64_t micros)
    {
        m_steps.push_back(micros - m_last);
        m_last = micros;
    }

    nlohmann::ordered_json Take()
    {
        return std::move(m_steps);
    }

  private:
    nlohmann::ordered_json m_steps = nlohmann::ordered_json::array();
    int64_t m_last{0};
};

/** Texts that repeat, written as their positions in a list of them. */
class Words
{
  public:
    /** @return its position */
    std::size_t Of(std::string_view word)
    {
        const auto [at, isNew] = m_positions.try_emplace(std::string(word), m_positions.size());
        if (isNew)
        {
            m_words.push_back(word);
        }
        return at->second;
    }

    nlohmann::ordered_json Take()
    {
        return std::move(m_words);
    }

  private:
    std::map<std::string, std::size_t> m_positions;
    nlohmann::ordered_json m_words = nlohmann::ordered_json::array();
};

} // namespace ns3

#endif /* JSON_LISTS_H */
