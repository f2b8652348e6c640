// SPDX-License-Identifier: MIT
#ifndef RESOURCE_TREND_H
#define RESOURCE_TREND_H

#include "contacts.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace ns3::neural
{

/** Extends the trends of one server's resources as straight lines. */
class ResourceTrends
{
  public:
    /** @return whether it is time for the next reading */
    bool IsDue(Nanos time) const;
    /** Takes the features of the profile VITALS, from an observer that hears the server. */
    void Take(Nanos time, const std::vector<float>& row);

    /**
     * Fits a line to the time in which the use of a resource has doubled, from 10 s to a minute.
     * @param now the present time
     * @param cause names the resource
     * @return when the line will have used it up; nothing while little is used, or that hardly
     * grows
     */
    std::optional<Nanos> TimeLeft(Nanos now, FailureCause cause) const;

  private:
    struct Reading
    {
        Nanos time;
        double used; //!< share of what is usually left
    };

    std::map<FailureCause, std::deque<Reading>> m_readings;
    Nanos m_due{};
};

} // namespace ns3::neural

#endif /* RESOURCE_TREND_H */
