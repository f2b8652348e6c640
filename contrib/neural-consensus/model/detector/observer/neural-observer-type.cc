// SPDX-License-Identifier: MIT
// What users see of the neural observer: its attributes and trace sources.

#include "neural-observer.h"

#include "ns3/object-vector.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(NeuralObserver);

TypeId
NeuralObserver::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::NeuralObserver")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<NeuralObserver>()
            .AddAttribute("TickInterval",
                          "Time between two rows; all observers tick at its multiples",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&NeuralObserver::m_tickInterval),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("HeartbeatInterval",
                          "The heartbeat period that the servers agreed on",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&NeuralObserver::m_heartbeatInterval),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("Horizon",
                          "How far back the features look; at least four heartbeat intervals",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&NeuralObserver::m_horizon),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("BaseHorizon",
                          "Time span whose shortest delay is the reference for all delays",
                          TimeValue(Seconds(10)),
                          MakeTimeAccessor(&NeuralObserver::m_baseHorizon),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("FurtherDetectors",
                          "The node's neural detectors after the first, which is aggregated to it",
                          TypeId::ATTR_GET,
                          ObjectVectorValue(),
                          MakeObjectVectorAccessor(&NeuralObserver::m_adopted),
                          MakeObjectVectorChecker<Object>())
            .AddTraceSource("Observation",
                            "The features of one peer at a tick",
                            MakeTraceSourceAccessor(&NeuralObserver::m_observationTrace),
                            "ns3::NeuralObserver::ObservationCallback")
            .AddTraceSource("Arrival",
                            "A message from a watched peer was added to the features",
                            MakeTraceSourceAccessor(&NeuralObserver::m_arrivalTrace),
                            "ns3::NeuralObserver::ArrivalCallback")
            .AddTraceSource("Liveness",
                            "The observing process started or died",
                            MakeTraceSourceAccessor(&NeuralObserver::m_livenessTrace),
                            "ns3::NeuralObserver::LivenessCallback");
    return tid;
}

} // namespace ns3
