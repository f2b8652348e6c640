#include "history-reader.h"

#include "line-reader.h"
#include "model/codec/format.h"
#include "model/codec/json-text.h"
#include "model/codec/table-columns.h"
#include "model/codec/text-values.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace ns3
{

namespace
{

using Json = nlohmann::json;

/** The latest time in seconds, in the year 2255. */
constexpr double LATEST = 9e9;

/** Starts a message with what was found, cut where it is long. */
[[noreturn]] void
Refuse(const std::string& name, const Json& found, const std::string& expected)
{
    constexpr std::size_t LONGEST = 40;
    std::string text = found.dump(-1, ' ', true); // as ASCII, so that it can be cut anywhere
    if (text.size() > LONGEST)
    {
        text.replace(LONGEST, std::string::npos, "...");
    }
    throw std::invalid_argument(name + " is " + text + ": expected " + expected);
}

const Json&
Field(const Json& line, const char* name, const char* expected)
{
    const auto field = line.find(name);
    if (field == line.end())
    {
        throw std::invalid_argument(std::string(name) + " is missing: expected " + expected);
    }
    return *field;
}

/** @return text, or a number as text; what is not there reads as "" */
std::string
Text(const Json& line, const char* name)
{
    const Json& field = Field(line, name, "text");
    if (field.is_number())
    {
        return field.dump();
    }
    if (field.is_null() && std::string_view(name) == "value")
    {
        return "";
    }
    if (!field.is_string())
    {
        Refuse(name, field, "text or a number");
    }
    return field.get<std::string>();
}

bool
IsPut(const Json& line)
{
    const char* const expected = "\"put\" or \"get\", which are all that can be checked";
    const Json& op = Field(line, "op", expected);
    const std::string name = op.is_string() ? codec::LowerCase(op.get<std::string>()) : "";
    const bool isPut = name == "put" || name == "write";
    if (!isPut && name != "get" && name != "read")
    {
        Refuse("op", op, expected);
    }
    return isPut;
}

uint32_t
Client(const Json& line)
{
    const char* const expected = "a whole number from 0 to 4294967295";
    const Json& client = Field(line, "client", expected);
    const double number = client.is_number() ? client.get<double>() : -1; // 1.0, too
    if (number < 0 || number > std::numeric_limits<uint32_t>::max() || number != std::floor(number))
    {
        Refuse("client", client, expected);
    }
    return static_cast<uint32_t>(number);
}

/** @return the time in a field, as seconds or as a moment; nothing where there is none */
std::optional<std::chrono::nanoseconds>
ReadTime(const Json& field)
{
    if (field.is_string())
    {
        return codec::ParseMoment(field.get<std::string>());
    }
    const double seconds = field.is_number() ? field.get<double>() : -1;
    if (!(seconds >= 0 && seconds <= LATEST))
    {
        return std::nullopt;
    }
    return std::chrono::nanoseconds(std::llround(seconds * 1e9));
}

/** @return a line as JSON */
Json
ParseLine(std::string_view text)
{
    codec::CheckNesting(text);
    Json line = Json::parse(text, nullptr, false);
    if (!line.is_object())
    {
        throw std::invalid_argument("this is no operation: expected a JSON object with client, op, "
                                    "key, value, call and ret, or a table with these columns; "
                                    "neural-consensus import-history reads histories of Jepsen");
    }
    return line;
}

/// Fields in which other programs say what came of an operation.
const std::vector<std::string> OUTCOMES{"ok", "status", "outcome", "error"};

/** Refuses an operation that failed: what it put was never there. */
void
RefuseFailure(const Json& line)
{
    for (const std::string& name : OUTCOMES)
    {
        const Json value = line.value(name, Json());
        const std::string text =
            codec::LowerCase(value.is_string() ? value.get<std::string>() : value.dump());
        const bool isError =
            name == "error" && !value.is_null() && !text.empty() && text != "false";
        if (isError || text == "false" || text == "fail" || text == "failed" || text == "error")
        {
            Refuse(name.c_str(),
                   value,
                   "operations without those that failed, and ret -1 where the outcome is unknown");
        }
    }
}

store::HistoryOperation
ToOperation(const Json& line)
{
    RefuseFailure(line);
    store::HistoryOperation operation;
    operation.client = Client(line);
    operation.put = IsPut(line);
    operation.key = Text(line, "key");
    operation.value = Text(line, "value");

    const char* const expectedCall = "seconds from 0 to 9000000000, or a date with a time";
    const Json& call = Field(line, "call", expectedCall);
    const auto called = ReadTime(call);
    if (!called)
    {
        Refuse("call", call, expectedCall);
    }
    operation.call = *called;

    const char* const expectedRet = "a time from call on, or -1 where it is unknown";
    const Json& ret = Field(line, "ret", expectedRet);
    const bool isUnknown = ret == -1 || ret.is_null();
    operation.ret = isUnknown ? std::nullopt : ReadTime(ret);
    if (!isUnknown && (!operation.ret || *operation.ret < operation.call))
    {
        Refuse("ret", ret, expectedRet);
    }
    return operation;
}

/** Remembers in which line a key got a value, and refuses a second one. */
class Puts
{
  public:
    void Add(const store::HistoryOperation& put, std::size_t line)
    {
        const char* const expected =
            "unique values, none of them empty (a missing key reads as \"\")";
        if (put.value.empty())
        {
            Refuse("value", put.value, expected);
        }
        const auto [place, fresh] = m_lines[put.key].emplace(put.value, line);
        if (!fresh)
        {
            Refuse("value",
                   put.value,
                   Format("{}, but line {} puts it to the same key", expected, place->second));
        }
    }

  private:
    std::unordered_map<std::string, std::unordered_map<std::string, std::size_t>> m_lines;
};

/** Gives each row of a table as a line with the same in it. */
class TableOperations
{
  public:
    /** Reads the header of a table, whose first line is the next one. */
    explicit TableOperations(codec::TextLines& lines)
        : m_table(lines),
          m_columns(FindColumns()),
          m_outcomes(m_row, OUTCOMES, OUTCOMES)
    {
    }

    /** @return whether there was another row */
    bool Next(Json& line)
    {
        if (!m_table.Next(m_row))
        {
            return false;
        }
        line = Json::object();
        for (std::size_t i = 0; i < NAMES.size(); ++i)
        {
            const std::string_view cell = m_columns.Cell(m_row, i);
            line[NAMES[i]] = std::string(cell);
            if (NAMES[i] == "ret" && (codec::IsMissing(cell) || cell == "-1"))
            {
                line[NAMES[i]] = nullptr;
            }
            else if (NAMES[i] == "client" || NAMES[i] == "call" || NAMES[i] == "ret")
            {
                const std::string text =
                    codec::InSeconds(m_table.WithPoint(cell), m_columns.Unit(i));
                const Json number = Json::parse(text, nullptr, false);
                line[NAMES[i]] = number.is_number() ? number : line[NAMES[i]];
            }
        }
        for (std::size_t i = 0; i < OUTCOMES.size(); ++i)
        {
            line[OUTCOMES[i]] = std::string(m_outcomes.Cell(m_row, i));
        }
        return true;
    }

  private:
    codec::TableColumns FindColumns()
    {
        const auto isHeader = [](const auto& header) {
            return codec::TableColumns(header, NAMES).WhatIsWrong().empty();
        };
        if (!m_table.ReadHeader(isHeader, m_row))
        {
            ParseLine(""); // says what was expected
        }
        return {m_row, NAMES};
    }

    inline static const std::vector<std::string> NAMES{"client",
                                                       "op",
                                                       "key",
                                                       "value",
                                                       "call",
                                                       "ret"};

    codec::TextTable m_table;
    codec::TextTable::Row m_row;
    codec::TableColumns m_columns;
    codec::TableColumns m_outcomes; //!< of OUTCOMES, as far as there are any
};

} // namespace

std::vector<store::HistoryOperation>
ReadHistory(const std::string& path, std::vector<std::size_t>* numbers)
{
    LineReader lines(path, "a history.ndjson");
    std::vector<store::HistoryOperation> operations;
    Puts puts;
    const auto add = [&](const Json& line) {
        operations.push_back(ToOperation(line));
        if (numbers)
        {
            numbers->push_back(lines.Number());
        }
        if (operations.back().put)
        {
            puts.Add(operations.back(), lines.Number());
        }
    };
    try
    {
        for (std::string_view line; lines.Next(line);)
        {
            line = codec::Trimmed(line);
            if (!line.empty() && operations.empty() && line.front() != '{')
            {
                lines.Lines().Again();
                TableOperations table(lines.Lines());
                for (Json row; table.Next(row);)
                {
                    add(row);
                }
                return operations;
            }
            if (!line.empty())
            {
                add(ParseLine(line));
            }
        }
    }
    catch (const std::invalid_argument& e)
    {
        throw std::runtime_error(Format("{}:{}: {}", path, lines.Number(), e.what()));
    }
    return operations;
}

} // namespace ns3
