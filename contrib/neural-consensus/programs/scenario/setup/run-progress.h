#ifndef RUN_PROGRESS_H
#define RUN_PROGRESS_H

#include "programs/options/pass-progress.h"

#include "ns3/event-id.h"
#include "ns3/nstime.h"

namespace ns3
{

/** Tells a PassProgress how far the simulation is. */
class RunProgress
{
  public:
    /**
     * @param duration of the simulation, above 0
     * @param what the line of progress calls it
     */
    explicit RunProgress(Time duration, const char* what = "simulated");
    ~RunProgress();

    RunProgress(const RunProgress&) = delete;
    RunProgress& operator=(const RunProgress&) = delete;

  private:
    void Show();

    Time m_start;    //!< when it was made
    Time m_duration; //!< of the simulation
    PassProgress m_progress;
    EventId m_next; //!< the next line
};

} // namespace ns3

#endif /* RUN_PROGRESS_H */
