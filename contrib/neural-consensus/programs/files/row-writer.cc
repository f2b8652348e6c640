#include "row-writer.h"

#include "model/codec/text-table.h"
#include "model/codec/text-values.h"
#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"

#include "ns3/fault-spec.h"

#include <algorithm>
#include <tuple>

namespace ns3
{

std::string
FormatFileTime(Time time)
{
    return faults::FormatSeconds(ToNanos(time));
}

std::string
FormatFileNumber(double number)
{
    return codec::ShortestText(number);
}

std::string
FormatFileNumber(float number)
{
    return codec::ShortestText(number);
}

std::string
FormatFileText(const std::string& text)
{
    std::string field = (codec::IsFormula(text) ? "'" : "") + text;
    if (field.find_first_of(",\"#") == std::string::npos)
    {
        return field;
    }
    for (std::size_t at = 0; (at = field.find('"', at)) != std::string::npos; at += 2)
    {
        field.insert(at, 1, '"'); // two stand for one
    }
    return '"' + field + '"';
}

RowWriter::RowWriter(const std::string& path, const std::string& header)
    : m_file(path)
{
    m_file.Stream() << header << '\n';
}

void
RowWriter::Add(Time time, uint32_t observer, uint32_t target, const std::string& rest)
{
    if (time < WarmUpEnd())
    {
        return;
    }
    if (time != m_time)
    {
        Flush();
        m_time = time;
    }
    if (m_used == m_rows.size())
    {
        m_rows.emplace_back();
    }
    Row& row = m_rows[m_used++];
    row.observer = observer;
    row.target = target;
    row.rest = rest; // keeps the memory of an earlier row
}

void
RowWriter::Flush()
{
    const auto end = m_rows.begin() + static_cast<std::ptrdiff_t>(m_used);
    std::stable_sort(m_rows.begin(), end, [](const Row& a, const Row& b) {
        return std::tie(a.observer, a.target) < std::tie(b.observer, b.target);
    });
    const std::string time = FormatFileTime(m_time) + ',';
    std::string lines;
    for (auto row = m_rows.begin(); row != end; ++row)
    {
        lines.append(time).append(std::to_string(row->observer)).push_back(',');
        lines.append(std::to_string(row->target)).push_back(',');
        lines.append(row->rest).push_back('\n');
    }
    m_file.Stream() << lines;
    m_used = 0;
}

void
RowWriter::Commit()
{
    Flush();
    m_file.Commit();
}

} // namespace ns3
