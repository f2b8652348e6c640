#ifndef TOPOLOGY_FILE_H
#define TOPOLOGY_FILE_H

#include "model/environment/net/netem-series.h"

#include "ns3/data-rate.h"
#include "ns3/nstime.h"

#include <cstddef>
#include <cstdint>
#include <istream>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

/** One direction of a link in an edge list. */
struct TopologyEdge
{
    uint32_t from; //!< a place, by its position among the names
    uint32_t to;
    Time delay;                   //!< one way
    std::optional<DataRate> rate; //!< the default if left out
    double loss{0.0};             //!< share of packets
};

/** The delays and losses of one radio, from a series of round trips through it. */
struct RecordedRadio
{
    NetemSamples up;   //!< one way, from its host
    NetemSamples down; //!< one way, to its host
    Time period;       //!< length of the series, after which it begins anew
};

/**
 * A network that a user describes (doc/reference/topologies.md has the forms). Servers and clients
 * stand at places, which have names.
 */
struct TopologyFile
{
    /// The longest file that is read, in bytes.
    static constexpr std::size_t MAX_BYTES = 64 << 20;
    /// The same for a trace, of which a day of ten packets a second on five paths takes a fifth.
    static constexpr std::size_t MAX_TRACE_BYTES = 1 << 30;
    static constexpr std::size_t MAX_PLACES = 1000;
    static constexpr std::size_t MAX_EDGES = 50000;

    enum class Form
    {
        EDGES,     //!< links between places
        MATRIX,    //!< a latency between any two places
        TRACE,     //!< what the ways between places were like over time
        RECORDING, //!< heartbeats of pairs of hosts, which stand for all pairs
        RADIOS     //!< round trips of pairs of hosts, each of which stands for a server's radio
    };

    std::string name;                //!< the file's, for messages
    std::vector<std::string> places; //!< in the order in which the file names them
    Form form{Form::EDGES};
    /// Of an edge list: both directions of every link, sorted by from and to.
    std::vector<TopologyEdge> edges;
    /// Of a matrix: one way, by from * places + to; the diagonal is 0 where the file says nothing.
    std::vector<Time> delays;
    /// Of a trace: by from * places + to, in order of time; empty on the diagonal. Of a recording:
    /// pair by pair.
    std::vector<NetemSamples> samples;
    Time period; //!< of a trace, or of a recording's longest pair: then it begins anew
    std::vector<Time> periods;         //!< of a recording, that of each pair
    std::vector<RecordedRadio> radios; //!< of the form RADIOS, in the order of observer and target
    /// Of a matrix or a trace: "A > B" where the file has no number and the way back stands in.
    std::vector<std::string> gaps;
    std::vector<std::string> notes; //!< on what a user might not expect of its reading
    std::string alike;              //!< the first two spellings of one place, as "Rome and ROME"

    /**
     * @param id a host's
     * @return the place that the file names after this host, if any
     */
    std::optional<uint32_t> PlaceOf(uint32_t id) const;

    /** @return whether it is a trace of two places, one of which would get half of the servers */
    bool LacksPlacesFor(uint32_t servers) const;

    /** @return whether places are named after hosts, as 1 or server-1. */
    bool NamesHosts() const;
};

/**
 * @param file with any network
 * @param from share of a trace's or recording's time at which the stretch begins, from 0
 * @param to share at which it ends, above `from` and at most 1
 * @return the network that replays only this stretch, and of each radio this share of its own
 *         length; other forms stay as they are
 */
TopologyFile StretchOf(TopologyFile file, double from, double to);

/** @return whether --topology=NAME means a file: no family's name has a dot, a slash or a colon. */
bool IsTopologyFile(const std::string& name);

/** @return the path in such a name, without a prefix such as trace: */
std::string PathOfTopologyFile(const std::string& name);

/**
 * Reads and checks a file.
 * @param name the file, or trace:FILE if it must be a trace; round-trips:FILE for a recording whose
 *        times are those of round trips, and radios:FILE to put these on hosts
 * @param servers how many there will be; where the file names hosts it must have all of them
 * @throws std::runtime_error or std::invalid_argument with one line that names file and line, and
 *         what was expected
 */
TopologyFile ReadTopologyFile(const std::string& name, uint32_t servers);

/**
 * The same for what is in memory.
 * @param in the text
 * @param name stands for the path in messages
 * @param servers how many there will be
 */
TopologyFile ParseTopologyFile(std::istream& in, const std::string& name, uint32_t servers);

} // namespace ns3

#endif /* TOPOLOGY_FILE_H */
