#include "quiet-moments.h"

#include "window-dataset.h"

namespace ns3::neural
{

namespace
{

int64_t
SecondOf(const LabelledWindow& window)
{
    return std::chrono::duration_cast<std::chrono::seconds>(window.time).count();
}

} // namespace

QuietMoments::QuietMoments(const WindowDataset& dataset, std::chrono::seconds aftermath)
    : m_troubled(dataset.RunCount())
{
    for (const LabelledWindow& window : dataset.Windows())
    {
        if (window.label != FailureClass::HEALTHY || window.grace)
        {
            for (int64_t i = 0; i <= aftermath.count(); ++i)
            {
                m_troubled[window.run].insert(SecondOf(window) + i);
            }
        }
    }
}

bool
QuietMoments::Contain(const LabelledWindow& window) const
{
    return m_troubled[window.run].count(SecondOf(window)) == 0;
}

} // namespace ns3::neural
