#include "gilbert-elliott-error-model.h"

#include "ns3/double.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(GilbertElliottErrorModel);

TypeId
GilbertElliottErrorModel::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::GilbertElliottErrorModel")
            .SetParent<ErrorModel>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<GilbertElliottErrorModel>()
            .AddAttribute("MeanLoss",
                          "The share of packets lost in the long run.",
                          DoubleValue(0.0),
                          MakeDoubleAccessor(&GilbertElliottErrorModel::m_meanLoss),
                          MakeDoubleChecker<double>(0.0, 1.0))
            .AddAttribute("MeanBurstLength",
                          "The mean number of packets lost in a row.",
                          DoubleValue(4.0),
                          MakeDoubleAccessor(&GilbertElliottErrorModel::m_meanBurstLength),
                          MakeDoubleChecker<double>(1.0, std::numeric_limits<double>::max()))
            .AddAttribute("MeanBurstTime",
                          "The mean duration of a burst of losses, in place of MeanBurstLength; 0 "
                          "s to use that.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&GilbertElliottErrorModel::m_meanBurstTime),
                          MakeTimeChecker(Time(0)));
    return tid;
}

GilbertElliottErrorModel::GilbertElliottErrorModel()
    : m_uniform(CreateObject<UniformRandomVariable>())
{
}

GilbertElliottErrorModel::~GilbertElliottErrorModel() = default;

int64_t
GilbertElliottErrorModel::AssignStreams(int64_t stream)
{
    m_uniform->SetStream(stream);
    return 1;
}

bool
GilbertElliottErrorModel::DoCorrupt(Ptr<Packet>)
{
    if (!IsEnabled())
    {
        return false;
    }
    return m_meanBurstTime.IsZero() ? StepWithPackets() : StepWithTime();
}

bool
GilbertElliottErrorModel::StepWithTime()
{
    if (m_meanLoss == 0.0 || m_meanLoss == 1.0)
    {
        return m_meanLoss == 1.0;
    }
    const Time now = Simulator::Now();
    if (!m_bad)
    {
        m_bad = m_uniform->GetValue() < m_meanLoss;
        m_change = now + DrawStay();
    }
    while (m_change <= now)
    {
        m_bad = !*m_bad;
        m_change += DrawStay();
    }
    return *m_bad;
}

Time
GilbertElliottErrorModel::DrawStay()
{
    const double mean =
        m_meanBurstTime.GetSeconds() * (*m_bad ? 1.0 : (1.0 - m_meanLoss) / m_meanLoss);
    return Seconds(-mean * std::log1p(-m_uniform->GetValue()));
}

bool
GilbertElliottErrorModel::StepWithPackets()
{
    const double draw = m_uniform->GetValue();
    if (m_meanLoss >= 1.0)
    {
        m_bad = true;
    }
    else if (!m_bad)
    {
        m_bad = draw < m_meanLoss;
    }
    else
    {
        const double leaveBad = 1.0 / m_meanBurstLength;
        const double leaveGood = std::min(1.0, leaveBad * m_meanLoss / (1.0 - m_meanLoss));
        m_bad = *m_bad ? draw >= leaveBad : draw < leaveGood;
    }
    return *m_bad;
}

void
GilbertElliottErrorModel::DoReset()
{
    m_bad.reset();
}

} // namespace ns3
