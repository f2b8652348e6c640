#include "detector-parameter-reader.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"

#include <stdexcept>
#include <utility>

namespace ns3::detection
{

namespace
{

/** Longer ones could not be added to times without a look at the sum. */
constexpr Nanos LONGEST = std::chrono::hours(365 * 24);

} // namespace

DetectorParameterReader::DetectorParameterReader(std::string detector,
                                                 const DetectorParameters& parameters)
    : m_detector(std::move(detector)),
      m_values(parameters)
{
}

bool
DetectorParameterReader::Has(const std::string& key) const
{
    return m_values.contains(key);
}

Nanos
DetectorParameterReader::Duration(const std::string& key, Nanos fallback, bool strictly)
{
    const std::string* text = Find(key);
    if (!text)
    {
        return fallback;
    }
    const std::optional<Nanos> value = codec::ParseTime(*text);
    if (!value || *value < Nanos(0) || *value > LONGEST || (strictly && *value == Nanos(0)))
    {
        Fail(key, *text, strictly ? "a time above 0, such as 500ms" : "a time from 0 up, as 500ms");
    }
    return *value;
}

double
DetectorParameterReader::PositiveNumber(const std::string& key, double fallback)
{
    const std::string* text = Find(key);
    if (!text)
    {
        return fallback;
    }
    const std::optional<double> value = codec::ParseNumber(*text);
    if (!value || *value <= 0)
    {
        Fail(key, *text, "a number above 0");
    }
    return *value;
}

std::size_t
DetectorParameterReader::Count(const std::string& key,
                               std::size_t fallback,
                               std::size_t low,
                               std::size_t high)
{
    const std::string* text = Find(key);
    if (!text)
    {
        return fallback;
    }
    const std::optional<std::size_t> value = codec::ParseAs<std::size_t>(*text);
    if (!value || *value < low || *value > high)
    {
        Fail(key, *text, Format("a whole number from {} to {}", low, high));
    }
    return *value;
}

std::string
DetectorParameterReader::Text(const std::string& key, const std::string& fallback)
{
    const std::string* text = Find(key);
    if (text && text->empty())
    {
        Fail(key, *text, "a name");
    }
    return text ? *text : fallback;
}

void
DetectorParameterReader::Finish() const
{
    for (const auto& [key, value] : m_values)
    {
        if (!m_known.contains(key))
        {
            throw std::invalid_argument("detector " + m_detector + ": unknown parameter \"" + key +
                                        "\", expected one of " + codec::Join(m_known));
        }
    }
}

const std::set<std::string>&
DetectorParameterReader::AskedKeys() const
{
    return m_known;
}

const std::string*
DetectorParameterReader::Find(const std::string& key)
{
    m_known.insert(key);
    const auto it = m_values.find(key);
    return it == m_values.end() ? nullptr : &it->second;
}

void
DetectorParameterReader::Fail(const std::string& key,
                              const std::string& value,
                              const std::string& expected) const
{
    throw std::invalid_argument("detector " + m_detector + ": " + key + "=" + value +
                                ", expected " + expected);
}

} // namespace ns3::detection
