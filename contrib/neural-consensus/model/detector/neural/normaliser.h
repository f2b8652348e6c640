#ifndef NORMALISER_H
#define NORMALISER_H

#include <cstddef>
#include <cstdint>
#include <vector>

namespace ns3::neural
{

class WindowDataset; // window-dataset.h

/**
 * Brings the features to one scale: asinh((x - mean) / scale), clipped to +-CLIP.
 *
 * Mean and scale describe healthy rows, so that small deviations from health stay visible; asinh is
 * linear there and logarithmic far out, so that a latency a thousand times too high neither
 * saturates nor drowns the rest.
 */
class Normaliser
{
  public:
    static constexpr float CLIP = 8.0F;

    /** Changes nothing but the tails: mean 0, scale 1. @param features of a row */
    explicit Normaliser(std::size_t features);

    /**
     * @param mean of each feature, finite
     * @param scale of each feature, finite and above 0; as many
     * @throws std::invalid_argument where they are not
     */
    Normaliser(std::vector<float> mean, std::vector<float> scale);

    /**
     * Takes mean and standard deviation from the last rows of windows: of those that are healthy
     * and steady, or of all where none is. A feature that hardly varies in health gets a share of
     * its deviation over all windows, or 1e-6, whatever is more.
     * @param dataset of the windows
     * @param windows indices into its Windows(); only training runs
     * @param leastScale that share
     */
    static Normaliser Fit(const WindowDataset& dataset,
                          const std::vector<uint32_t>& windows,
                          double leastScale = 0.01);

    /**
     * @param raw rows x Mean().size() features
     * @param normalised takes as many; may be `raw`
     * @param rows how many
     */
    void Apply(const float* raw, float* normalised, std::size_t rows) const;

    const std::vector<float>& Mean() const;
    const std::vector<float>& Scale() const;

  private:
    std::vector<float> m_mean;
    std::vector<float> m_scale;
};

} // namespace ns3::neural

#endif /* NORMALISER_H */
