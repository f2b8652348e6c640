// SPDX-License-Identifier: MIT
#ifndef MUTING_LOSS_MODEL_H
#define MUTING_LOSS_MODEL_H

#include "ns3/mobility-model.h"
#include "ns3/net-device.h"
#include "ns3/propagation-loss-model.h"

namespace ns3
{

/**
 * Silences a radio whose power is no attribute (802.15.4) or has no effect (FixedRssLossModel): as
 * the last loss of its channel, it takes all power from what the radio sends while it is muted.
 */
class MutingLossModel : public PropagationLossModel
{
  public:
    static TypeId GetTypeId();

    /** @return a model on the channel; null if that has no loss, or lowering the power will do */
    static Ptr<MutingLossModel> AppendFor(Ptr<NetDevice> device,
                                          Ptr<Channel> channel,
                                          bool canLowerPower);

    void SetMuted(bool muted);

  private:
    double DoCalcRxPower(double txPowerDbm,
                         Ptr<MobilityModel> sender,
                         Ptr<MobilityModel> receiver) const override;
    int64_t DoAssignStreams(int64_t stream) override;

    const MobilityModel* m_radio{nullptr};
    bool m_muted{false};
};

/// Below the sensitivity of every receiver.
constexpr double NO_POWER_DBM = -300.0;

} // namespace ns3

#endif /* MUTING_LOSS_MODEL_H */
