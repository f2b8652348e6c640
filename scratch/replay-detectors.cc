/**
 * @file
 * Lets failure detectors judge a recording of heartbeats and prints their quality of service.
 * `replay-detectors --help` shows every option, doc/reference/detectors.md what is measured and
 * how.
 */

#include "ns3/consensus-programs.h"

int
main(int argc, char* argv[])
{
    return ns3::ReplayDetectorsMain(argc, argv);
}
