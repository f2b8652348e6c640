#include "line-reader.h"

#include "model/codec/missing-file.h"

#include <stdexcept>

namespace ns3
{

LineReader::LineReader(const std::string& path, const std::string& expected)
    : m_file(path),
      m_lines(m_file, path)
{
    if (!m_file)
    {
        throw std::runtime_error("cannot read " + path + ": expected " + expected +
                                 codec::IfMissing(path));
    }
}

bool
LineReader::Next(std::string_view& line)
{
    return m_lines.Next(line);
}

void
LineReader::Refuse(const std::string& what, const std::string& expected) const
{
    m_lines.Refuse(what + ": expected " + expected);
}

codec::TextLines&
LineReader::Lines()
{
    return m_lines;
}

uint64_t
LineReader::Number() const
{
    return m_lines.Number();
}

} // namespace ns3
