// disk-stall: no write ends before the stall does.
#include "model/faults/active-fault.h"
#include "model/faults/fault-kind.h"

namespace ns3::faults
{

namespace
{

class DiskStall : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        const Time span = ToTime(m_scene.spec.duration.value_or(FOR_GOOD));
        Host().StallDisk(span);
        OpenSymptom("disk", span, 0);
    }

    void End() override
    {
        CloseSymptoms(); // the disk knows when to go on
    }
};

const KindRegistration DISK_STALL([] {
    KindDescription stall;
    stall.kind = FaultKind::DISK_STALL;
    stall.name = "disk-stall";
    stall.truth = {"slow", "disk"};
    stall.keys = {keys::NODE, keys::EXACT};
    stall.weight = 1;
    stall.make = &MakeFault<DiskStall>;
    return stall;
});

} // namespace

} // namespace ns3::faults
