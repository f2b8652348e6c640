// SPDX-License-Identifier: MIT
#ifndef NEURAL_FILES_H
#define NEURAL_FILES_H

#include "chosen-files.h"
#include "measurement-file.h"

#include "ns3/neural-failure-detector.h"
#include "ns3/neural-observer.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/** What neural detectors see and say: observations.csv, measurements.csv and verdicts.csv. */
class NeuralFiles
{
  public:
    /** Throws where a file cannot be written. */
    explicit NeuralFiles(const ChosenFiles& files);

    void Watch(Ptr<NeuralObserver> observer);
    void AddVerdict(const std::string& detector, const NeuralVerdict& verdict);

    /** Completes the files. */
    void Commit();

  private:
    void OnObservation(Time time,
                       uint32_t observer,
                       uint32_t target,
                       const std::vector<float>& row);

    std::unique_ptr<RowWriter> m_verdictFile;
    std::unique_ptr<RowWriter> m_observationFile;
    MeasurementFile m_measurements;
    std::size_t m_columns; //!< of features in observations.csv
    std::string m_row;     //!< reused
};

} // namespace ns3

#endif /* NEURAL_FILES_H */
