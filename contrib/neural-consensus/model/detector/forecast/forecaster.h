// SPDX-License-Identifier: MIT
#ifndef FORECASTER_H
#define FORECASTER_H

#include "lateness-network.h"
#include "waits.h"

#include <functional>
#include <utility>

namespace ns3::forecast
{

/** Answers the detectors of a process. Several at one server ask the same question in turn. */
class Forecaster
{
  public:
    /** Says what is to be expected of the next heartbeat; the same for the same inputs. */
    using Forecast = std::function<Outlook(const Inputs&)>;

    /** @param forecast not null */
    explicit Forecaster(Forecast forecast)
        : m_forecast(std::move(forecast))
    {
    }

    /** @param weights of the project's own network */
    explicit Forecaster(const LatenessNetwork::Weights& weights)
        : m_forecast([network = LatenessNetwork(weights)](const Inputs& known) {
              return Outlook(network.Forecast(known));
          })
    {
    }

    /** @return what is to be expected of the next heartbeat; good until the next call */
    const Outlook& Ask(const Inputs& known)
    {
        if (!m_asked || known != m_known)
        {
            m_outlook = m_forecast(known);
            m_known = known;
            m_asked = true;
        }
        return m_outlook;
    }

  private:
    Forecast m_forecast;
    bool m_asked{false};
    Inputs m_known{}; //!< when it was last asked
    Outlook m_outlook;
};

} // namespace ns3::forecast

#endif /* FORECASTER_H */
