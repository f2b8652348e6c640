// SPDX-License-Identifier: MIT
#ifndef MEASUREMENT_FILE_H
#define MEASUREMENT_FILE_H

#include "chosen-files.h"
#include "model/detector/features/measurements.h"

#include "ns3/neural-observer.h"

#include <map>

namespace ns3
{

/** Writes measurements.csv, if it is chosen: the highest readings of each pair and half second. */
class MeasurementFile
{
  public:
    /** Throws where the file cannot be written. */
    explicit MeasurementFile(const ChosenFiles& files);

    void Watch(Ptr<NeuralObserver> observer);
    void Commit();

  private:
    void Take(const NeuralObserver& observer,
              Time time,
              uint32_t target,
              const std::vector<float>& row);

    std::unique_ptr<RowWriter> m_file;
    std::map<std::pair<uint32_t, uint32_t>, neural::Readings> m_highest; //!< by observer and target
};

} // namespace ns3

#endif /* MEASUREMENT_FILE_H */
