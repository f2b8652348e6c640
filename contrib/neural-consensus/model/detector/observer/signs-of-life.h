// SPDX-License-Identifier: MIT
#ifndef SIGNS_OF_LIFE_H
#define SIGNS_OF_LIFE_H

#include "heartbeat-monitor.h"
#include "model/detector/diagnosis/contacts.h"

#include <functional>

namespace ns3
{

/** Tells a listener whenever the monitor starts, sends a heartbeat or handles a message. */
void ListenToSignsOfLife(HeartbeatMonitor& monitor,
                         const std::function<void(const neural::SignOfLife&)>& listener);

/**
 * @param monitors of one cluster; at least one
 * @return their contacts before the first sign of life
 */
neural::Contacts ContactsOf(const std::vector<Ptr<HeartbeatMonitor>>& monitors);

} // namespace ns3

#endif /* SIGNS_OF_LIFE_H */
