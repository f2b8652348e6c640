#ifndef FAKE_WINDOW_MODEL_H
#define FAKE_WINDOW_MODEL_H

#include "model/detector/neural/calibration.h"
#include "model/detector/neural/model-config.h"
#include "model/detector/neural/neural-backend.h"

namespace ns3::neural::test
{

/** A model without a network, for tests that say themselves what it makes of a window. */
class FakeWindowModel : public Model
{
  public:
    explicit FakeWindowModel(std::size_t length)
    {
        m_config.window = length;
    }

    std::size_t WindowLength() const override
    {
        return m_config.window;
    }

    const ModelConfig& Config() const override
    {
        return m_config;
    }

    const Calibration& GetCalibration() const override
    {
        return m_calibration;
    }

    /** Without an anomaly, unless it is overridden. */
    void Forward(const float* windows, std::size_t count, Scores* scores) override
    {
        Classify(windows, count, scores);
    }

  private:
    ModelConfig m_config;
    Calibration m_calibration;
};

} // namespace ns3::neural::test

#endif /* FAKE_WINDOW_MODEL_H */
