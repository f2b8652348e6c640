#include "witness-report.h"

#include "model/codec/bytes.h"

#include <algorithm>
#include <cmath>

namespace ns3::detection
{

namespace
{

constexpr double STEPS_PER_OCTAVE = 16;
constexpr uint8_t LARGEST = LogCode::NONE - 1;
constexpr uint8_t HEARTBEATS = 32; //!< that WitnessReport::lost is of
constexpr uint8_t COORDINATOR = 1;
constexpr uint8_t GUILTY = 2;
constexpr unsigned DELAY_SHIFT = 2; //!< the delay has the other bits of the flags' byte
constexpr uint8_t HUNDREDTHS = 100;

constexpr double WRITE_UNIT = 1e-5; // s
constexpr double LATENESS_UNIT = 1e-4;
constexpr double ERROR_UNIT = 1e-4; // a frame in ten thousand
constexpr double QUEUE_UNIT = 1e-2;

} // namespace

uint8_t
LogCode::Encode(double x, double unit)
{
    const double code = std::round(STEPS_PER_OCTAVE * std::log2(1 + std::max(x, 0.0) / unit));
    return code < LARGEST ? static_cast<uint8_t>(code) : LARGEST;
}

double
LogCode::Decode(uint8_t code, double unit)
{
    return unit * (std::exp2(std::min(code, LARGEST) / STEPS_PER_OCTAVE) - 1);
}

void
WitnessReports::Write(std::string& out) const
{
    codec::WriteNumber(out, waiting);
    codec::WriteNumber(out, longest);
    for (const WitnessReport& report : peers)
    {
        codec::WriteNumber(out, static_cast<uint16_t>(report.peer));
        codec::WriteNumber(out, report.heard);
        codec::WriteNumber(out, report.lost);
        codec::WriteNumber(out, report.hearsYou);
        codec::WriteNumber(out,
                           static_cast<uint8_t>((report.coordinator ? COORDINATOR : 0) |
                                                (report.guilty ? GUILTY : 0) |
                                                report.delay << DELAY_SHIFT));
        codec::WriteNumber(out, static_cast<uint8_t>(report.attempt));
        codec::WriteNumber(out, static_cast<uint16_t>(report.progress));
        codec::WriteNumber(out, static_cast<uint16_t>(report.settled));
    }
}

std::optional<WitnessReports>
WitnessReports::Read(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    WitnessReports reports;
    reports.waiting = in.Number<uint16_t>();
    reports.longest = in.Number<uint8_t>();
    uint32_t before = 0;
    while (in.Ok() && in.Remaining() > 0)
    {
        WitnessReport report;
        report.peer = in.Number<uint16_t>();
        report.heard = in.Number<uint8_t>();
        report.lost = in.Number<uint8_t>();
        report.hearsYou = in.Number<uint8_t>();
        const auto flags = in.Number<uint8_t>();
        report.coordinator = (flags & COORDINATOR) != 0;
        report.guilty = (flags & GUILTY) != 0;
        report.delay = flags >> DELAY_SHIFT;
        report.attempt = in.Number<int8_t>();
        report.progress = in.Number<int16_t>();
        report.settled = in.Number<int16_t>();
        // In order, so that nobody is spoken of twice.
        if (report.peer <= before || report.lost > HEARTBEATS)
        {
            in.Fail();
        }
        before = report.peer;
        reports.peers.push_back(report);
    }
    return in.AtEnd() ? std::optional(std::move(reports)) : std::nullopt;
}

void
VitalSigns::Write(std::string& out) const
{
    codec::WriteNumber(out, LogCode::Encode(writeSeconds, WRITE_UNIT));
    codec::WriteNumber(out, LogCode::Encode(latenessSeconds, LATENESS_UNIT));
    codec::WriteNumber(out, LogCode::Encode(frameErrors, ERROR_UNIT));
    codec::WriteNumber(out, LogCode::Encode(queueLength, QUEUE_UNIT));
    for (const double share : left)
    {
        codec::WriteNumber(
            out,
            static_cast<uint8_t>(std::lround(HUNDREDTHS * std::clamp(share, 0.0, 1.0))));
    }
}

std::optional<VitalSigns>
VitalSigns::Read(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    VitalSigns signs;
    signs.writeSeconds = LogCode::Decode(in.Number<uint8_t>(), WRITE_UNIT);
    signs.latenessSeconds = LogCode::Decode(in.Number<uint8_t>(), LATENESS_UNIT);
    signs.frameErrors = LogCode::Decode(in.Number<uint8_t>(), ERROR_UNIT);
    signs.queueLength = LogCode::Decode(in.Number<uint8_t>(), QUEUE_UNIT);
    for (double& share : signs.left)
    {
        share = static_cast<double>(in.Number<uint8_t>()) / HUNDREDTHS;
        if (share > 1)
        {
            in.Fail();
        }
    }
    return in.AtEnd() ? std::optional(signs) : std::nullopt;
}

} // namespace ns3::detection
