#include "run-progress.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

RunProgress::RunProgress(Time duration, const char* what)
    : m_start(Simulator::Now()),
      m_duration(duration),
      m_progress(false, what)
{
    if (m_progress.IsShown())
    {
        Show();
    }
}

RunProgress::~RunProgress()
{
    m_next.Cancel();
}

void
RunProgress::Show()
{
    m_progress.Show((Simulator::Now() - m_start).GetTimeStep(), m_duration.GetTimeStep());
    m_next =
        Simulator::Schedule(std::max(m_duration / 1000, MicroSeconds(1)), &RunProgress::Show, this);
}

} // namespace ns3
