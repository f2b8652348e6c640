#ifndef WITNESS_REPORT_H
#define WITNESS_REPORT_H

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/**
 * @file
 * What servers tell each other of third ones and of themselves, and how it is written: a few bytes
 * each, coarse as measurements are. Pure.
 */
namespace ns3::detection
{

/**
 * A number from 0 up in a byte, exact to 2.2 %: 16 log2(1 + x / unit), rounded. 254 is 60,000 units
 * or more, 255 that there is no number.
 */
struct LogCode
{
    static constexpr uint8_t NONE = 255;

    static uint8_t Encode(double x, double unit);
    /** @return the number; the largest one for NONE */
    static double Decode(uint8_t code, double unit);
};

/** What a server says of a third one. */
struct WitnessReport
{
    uint32_t peer{0};                //!< of whom, 1..65535
    uint8_t heard{LogCode::NONE};    //!< time since a message of it arrived, unit 1 ms
    uint8_t lost{0};                 //!< missing ones among its last 32 heartbeats
    uint8_t hearsYou{LogCode::NONE}; //!< time since it heard the receiver, as it said; unit 1 ms
    bool coordinator{false};         //!< it says that it decides what comes next
    bool guilty{false};              //!< the sender holds a proof against it
    int8_t attempt{0};               //!< what it claims, less what the sender says of itself...
    int16_t progress{0};             //!< ...at least -32768 and at most 32767
    int16_t settled{0};              //!< likewise
    /** How much later it answers than usual and than others: 6 asinh(deviations), from 0. */
    uint8_t delay{0};

    static constexpr uint8_t WORST_DELAY = 63;
};

/** The section that a heartbeat carries for them. */
struct WitnessReports
{
    uint16_t waiting{0}; //!< entries that the sender holds and that would not outlive a crash
    std::vector<WitnessReport> peers;
    uint8_t longest{LogCode::NONE}; //!< silence that the sender met in ten minutes, unit 1 ms

    /** Appends 3 bytes, and 11 for each peer. */
    void Write(std::string& out) const;

    /** @return what the bytes say, nothing where they make no sense */
    static std::optional<WitnessReports> Read(std::string_view bytes);
};

/** What a server says of its own resources, as software on a host measures them each second. */
struct VitalSigns
{
    double writeSeconds{0};    //!< mean time of a synced write
    double latenessSeconds{0}; //!< of the latest timer
    double frameErrors{0};     //!< share of frames that the NIC got or sent with errors
    double queueLength{0};     //!< pieces of work that waited for the processor, in the mean
    /** Shares that are left of its heap, its processor time, its link's margin and its disk. */
    std::array<double, 4> left{1, 1, 1, 1};

    /** Appends 8 bytes. */
    void Write(std::string& out) const;

    /** @return what the bytes say, nothing where they make no sense */
    static std::optional<VitalSigns> Read(std::string_view bytes);
};

} // namespace ns3::detection

#endif /* WITNESS_REPORT_H */
