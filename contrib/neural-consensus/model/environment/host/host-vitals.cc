#include "host-vitals.h"

#include "node-cpu.h"
#include "node-disk.h"

#include "ns3/double.h"
#include "ns3/node.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(HostVitals);

namespace
{

// Three kinds of noise follow published measurements, and the others are guesses:
// - Slow writes make up 0.6 % of all writes in a field study (Hao et al., The Tail at Store, FAST
//   2016). Here they are ten times as frequent, so that short runs contain some.
// - Frame errors have a stable rate on a link, whatever its load (Zhuo et al., SIGCOMM 2017).
// - Failing disks show no sign beforehand in 56 % of the cases (Pinheiro et al., FAST 2007).

/** What a gauge is like on a healthy host; shares of what there is. */
struct GaugeKind
{
    double low;    //!< in use in the long run, at least
    double high;   //!< and at most
    double wander; //!< deviation from there
    double memory; //!< s, in which it wanders
    double error;  //!< deviation from one reading to the next
    double mute;   //!< share of hosts where it shows no trouble
};

constexpr std::array<GaugeKind, HOST_GAUGES> GAUGES{{
    {0.3, 0.6, 0.03, 60, 0.01, 0},
    {0.1, 0.5, 0.1, 10, 0.05, 0},
    {0, 0.5, 0.01, 60, 0.01, 0},
    {0, 0.3, 0, 60, 0, 0.56},
}};

constexpr double WRITE_ERROR = 0.2;   //!< deviation of the logarithm of a second's mean
constexpr double BUSY_CHANCE = 0.012; //!< that a disk gets busy in a second
constexpr double BUSY_END = 0.2;      //!< that it is not any more
constexpr double BUSY_FACTOR = 3;     //!< median
constexpr double LATENESS = 0.001;    //!< s, mean of the worst timer of a second
constexpr double PAUSE_CHANCE = 0.05; //!< of a small collection or a burst of other programs
constexpr double PAUSE = 0.01;        //!< s, mean
constexpr double LOAD = 0.3;          //!< median length of the queue
constexpr double LOAD_MEMORY = 10;    //!< s
constexpr double ERRORS_LOW = 1e-8;   //!< share of frames
constexpr double ERRORS_HIGH = 1e-3;
constexpr double FRAMES = 300; //!< that a server among five sends and gets in a second
constexpr double HUNDREDTHS = 100;

/** @return how much of a deviation is left after some seconds */
double
Kept(int64_t seconds, double memory)
{
    return std::exp(-static_cast<double>(seconds) / memory);
}

} // namespace

TypeId
HostVitals::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::HostVitals")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<HostVitals>()
            .AddAttribute("Noise",
                          "Factor for the random variation in a healthy host's metrics; 0 for none",
                          DoubleValue(1),
                          MakeDoubleAccessor(&HostVitals::m_noise),
                          MakeDoubleChecker<double>(0, 100));
    return tid;
}

HostVitals::HostVitals()
    : m_normal(CreateObject<NormalRandomVariable>()),
      m_uniform(CreateObject<UniformRandomVariable>())
{
}

HostVitals::~HostVitals() = default;

Ptr<HostVitals>
HostVitals::Of(Ptr<Node> node)
{
    Ptr<HostVitals> vitals = node->GetObject<HostVitals>();
    if (!vitals)
    {
        vitals = CreateObject<HostVitals>();
        vitals->m_cpu = NodeCpu::Of(node);
        vitals->m_disk = NodeDisk::Of(node);
        node->AggregateObject(vitals);
    }
    return vitals;
}

void
HostVitals::SetConsumed(HostGauge gauge, std::function<double()> consumed)
{
    m_consumed.at(static_cast<std::size_t>(gauge)) = std::move(consumed);
}

void
HostVitals::SetSource(std::function<HostReading()> source)
{
    m_source = std::move(source);
}

void
HostVitals::SetFrameErrors(double share)
{
    const Time now = Simulator::Now();
    m_spoilt = SpoiltUntil(now);
    m_spoiltAt = now;
    m_spoils = share;
}

double
HostVitals::SpoiltUntil(Time now)
{
    return m_spoilt + m_spoils * (now - m_spoiltAt).GetSeconds();
}

int64_t
HostVitals::AssignStreams(int64_t stream)
{
    m_normal->SetStream(stream);
    m_uniform->SetStream(stream + 1);
    return 2;
}

void
HostVitals::DoDispose()
{
    m_cpu = nullptr;
    m_disk = nullptr;
    m_normal = nullptr;
    m_uniform = nullptr;
    m_consumed = {};
    m_source = nullptr;
    Object::DoDispose();
}

const HostReading&
HostVitals::Read()
{
    const int64_t second = Simulator::Now().GetNanoSeconds() / 1'000'000'000;
    if (second != m_second && m_source)
    {
        m_second = second;
        m_reading = m_source();
    }
    else if (second != m_second)
    {
        Live(m_second < 0 ? 0 : second - m_second);
        m_second = second;
        Measure();
    }
    return m_reading;
}

double
HostVitals::Normal()
{
    return m_normal->GetValue(0, 1);
}

bool
HostVitals::Happens(double chance)
{
    return m_uniform->GetValue(0, 1) < chance;
}

/** @return a Poisson number; above 20 the nearest to a normal one */
double
HostVitals::CountOf(double expected)
{
    if (expected > 20)
    {
        return std::max(0.0, std::round(expected + std::sqrt(expected) * Normal()));
    }
    double count = -1;
    for (double left = expected; left >= 0; ++count)
    {
        left += std::log1p(-m_uniform->GetValue(0, 1));
    }
    return count;
}

void
HostVitals::Live(int64_t seconds)
{
    if (seconds == 0)
    {
        for (std::size_t i = 0; i < HOST_GAUGES; ++i)
        {
            m_gauges[i].used = m_uniform->GetValue(GAUGES[i].low, GAUGES[i].high);
            m_gauges[i].wander = Normal();
            m_gauges[i].isMute = Happens(1 - std::pow(1 - GAUGES[i].mute, m_noise));
        }
        m_load = Normal();
        m_chronicErrors =
            std::exp(m_uniform->GetValue(std::log(ERRORS_LOW), std::log(ERRORS_HIGH)));
        return;
    }
    for (std::size_t i = 0; i < HOST_GAUGES; ++i)
    {
        const double kept = Kept(seconds, GAUGES[i].memory);
        double& wander = m_gauges[i].wander;
        wander = kept * wander + std::sqrt(1 - kept * kept) * Normal();
    }
    const double load = Kept(seconds, LOAD_MEMORY);
    m_load = load * m_load + std::sqrt(1 - load * load) * Normal();
    const bool isBusy = m_busyDisk != 1 ? !Happens(BUSY_END) : Happens(BUSY_CHANCE);
    if (!isBusy)
    {
        m_busyDisk = 1;
    }
    else if (m_busyDisk == 1)
    {
        m_busyDisk = BUSY_FACTOR * std::exp(0.5 * Normal());
    }
}

void
HostVitals::Measure()
{
    const ServiceSecond writes = m_disk->GetQueue().LastSecond();
    // Somebody always writes: without a server's writes the disk is known by those of others.
    double write = writes.jobs > 0 ? writes.total.GetSeconds() / writes.jobs
                                   : m_disk->UsualLatency().GetSeconds();
    write = std::max(write, m_disk->GetQueue().OldestWait().GetSeconds());
    write *= std::exp(m_noise * (WRITE_ERROR * Normal() + std::log(m_busyDisk)));
    m_reading.writeTime = Seconds(write);

    const ServiceSecond work = m_cpu->GetQueue().LastSecond();
    const auto wait = [this](double mean) {
        return m_noise * mean * -std::log1p(-m_uniform->GetValue(0, 1));
    };
    double late = work.worst.GetSeconds() + wait(LATENESS);
    late += Happens(PAUSE_CHANCE) ? wait(PAUSE) : 0;
    m_reading.lateness = Seconds(late);
    m_reading.queueLength =
        work.total.GetSeconds() + m_noise * LOAD * std::exp(0.5 * m_load); // Little's law

    ReadGauges();

    const Time now = Simulator::Now();
    const double span = (now - m_readAt).GetSeconds();
    const double spoilt = SpoiltUntil(now);
    const double share = (span > 0 ? (spoilt - m_readSpoilt) / span : 0) +
                         m_noise * m_chronicErrors * std::exp(0.5 * Normal());
    m_reading.frameErrors = std::min(1.0, CountOf(share * FRAMES) / FRAMES);
    m_readSpoilt = spoilt;
    m_readAt = now;
}

void
HostVitals::ReadGauges()
{
    for (std::size_t i = 0; i < HOST_GAUGES; ++i)
    {
        const GaugeLife& life = m_gauges[i];
        const double free = 1 - life.used - m_noise * GAUGES[i].wander * life.wander;
        const double consumed = m_consumed[i] && !life.isMute ? m_consumed[i]() : 0;
        const double left = free * (1 - consumed) + m_noise * GAUGES[i].error * Normal();
        m_reading.left[i] = std::round(HUNDREDTHS * std::clamp(left, 0.0, 1.0)) / HUNDREDTHS;
    }
}

} // namespace ns3
