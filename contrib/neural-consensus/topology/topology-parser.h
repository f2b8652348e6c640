#ifndef TOPOLOGY_PARSER_H
#define TOPOLOGY_PARSER_H

#include "model/codec/table-columns.h"
#include "topology-file.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{

/** @return the number of a host that is named by it; nothing for other names */
std::optional<uint32_t> HostNumber(const std::string& text);

/** @return as many time steps of ns-3, whatever its resolution is; without a Time, which takes long
 */
int64_t StepsIn(std::chrono::nanoseconds time);

/** Reads the forms of ParseTopologyFile(), which has the parameters. */
class TopologyParser
{
  public:
    /**
     * @param in the text
     * @param name of the file, for messages
     * @param servers how many there will be
     * @param size that the text has at least, in bytes
     */
    TopologyParser(std::istream& in, const std::string& name, uint32_t servers, uint64_t size);

    /**
     * Has the times of a recording taken for those of round trips.
     * @param areRadios whether each series is a host's radio, and not a path
     */
    void ExpectRoundTrips(bool areRadios);

    /** @param comment of the file's gzip data, which tells a recording of watch-hosts */
    void SetComment(std::string comment);

    TopologyFile Parse();

  private:
    using Row = codec::TextTable::Row;
    using Sample = NetemSamples::Plain;
    /// What was measured, in order of time, by the places at both ends.
    using Ways = std::map<std::pair<uint32_t, uint32_t>, std::vector<Sample>>;

    /** A row of a matrix as the file has it. */
    struct MatrixRow
    {
        std::size_t line;
        std::vector<std::string> cells;
    };

    [[noreturn]] void Reject(const std::string& what) const;
    [[noreturn]] void Reject(const std::string& what, std::size_t line) const;
    [[noreturn]] void RejectHeader(const Row& header) const;
    bool Next(Row& row);
    std::string Canonical(const std::string& name) const;
    std::string KeyOf(const std::string& name) const;
    uint32_t Place(std::string_view text);
    void RefuseMisspelt(const std::string& remedy) const;
    void DropDecimalPoints();
    int64_t Delay(const std::string& text);
    double Loss(const std::string& text);

    void ParseEdges(const codec::TableColumns& columns);
    void Mirror();
    void RequireConnected() const;

    void ParseMatrix(const Row& header);
    std::vector<MatrixRow> ReadMatrix();
    bool IsRemark(const std::vector<MatrixRow>& rows, std::size_t cell, uint32_t place) const;
    void DropColumn(std::vector<MatrixRow>& rows, std::size_t cell, uint32_t place);
    std::optional<Time> Latency(const MatrixRow& row, std::size_t column, const std::string& unit);
    uint32_t RowPlace(const MatrixRow& row) const;

    void ParseRecording(const Row& header);
    std::vector<std::vector<Sample>> ReadSeries(const Row& header);
    void CompleteSeries(std::vector<Sample>& samples, const std::string& hosts) const;
    void KeepPairs(std::vector<std::vector<Sample>>& series);
    void CheckSize() const;
    void ParseTrace(const codec::TableColumns& columns, int64_t ways);
    int64_t Moment(const std::string& text);
    static void Order(std::vector<Sample>& samples);
    static void HalveRoundTrips(std::vector<Sample>& samples);
    void AlignTrace(Ways& ways);
    void CompleteTrace();

    codec::TextLines m_lines;
    codec::TextTable m_table;
    uint32_t m_servers;
    uint64_t m_size;
    uint64_t m_mostBytes{TopologyFile::MAX_BYTES};
    bool m_hasRoundTrips{false};
    bool m_hasRadios{false};
    std::string m_comment;
    bool m_mayHideNames{false}; //!< whether the comment behind the header may be more of it
    std::vector<std::size_t> m_mentions; //!< how often each place was named
    TopologyFile m_file;
    bool m_hasExactNames{false};              //!< whether letter case tells places apart
    std::size_t m_width{0};                   //!< cells in the header
    std::map<std::string, uint32_t> m_places; //!< by codec::SpellingKey()
    std::map<std::string, uint32_t, std::less<>> m_written; //!< by name as the file has it
    std::map<std::pair<uint32_t, uint32_t>, std::size_t> m_lineOfEdge;
};

} // namespace ns3

#endif /* TOPOLOGY_PARSER_H */
