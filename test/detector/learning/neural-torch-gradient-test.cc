// SPDX-License-Identifier: MIT
// The forecast is trained without LibTorch. Here LibTorch differentiates the same loss.
#include "model/codec/draws.h"
#include "model/detector/learning/forecast-gradient.h"

#include <ATen/ATen.h>
#include <cmath>
#include <gtest/gtest.h>
#include <torch/csrc/autograd/autograd.h>
#include <vector>

namespace ns3::forecast
{

namespace
{

using at::Tensor;

constexpr int64_t IN = INPUTS;
constexpr int64_t UNITS = LatenessNetwork::UNITS;
constexpr int64_t OUT = LatenessNetwork::OUTPUTS;

Tensor
TensorOf(const float* values, int64_t count)
{
    return at::tensor(at::ArrayRef<float>(values, count)).to(at::kDouble);
}

/** @param flat all weights, as LatenessNetwork::Flat() */
Tensor
OutputsOf(const Tensor& flat, const Inputs& inputs)
{
    const auto w = flat.split_with_sizes(
        {IN, IN, UNITS * IN, UNITS, UNITS * UNITS, UNITS, OUT * UNITS, OUT, OUT * IN});
    const Tensor x = ((TensorOf(inputs.data(), IN) - w[0]) / w[1]).detach();
    const Tensor first = (w[2].view({UNITS, IN}).mv(x) + w[3]).tanh();
    const Tensor second = (w[4].view({UNITS, UNITS}).mv(first) + w[5]).tanh();
    return w[6].view({OUT, UNITS}).mv(second) + w[7] + w[8].view({OUT, IN}).mv(x);
}

/** The mixture of LatenessDistribution, at a lateness that is a tensor too. */
Tensor
SurvivalOf(const Tensor& raw, const Tensor& lateness)
{
    const auto logLogistic =
        [](const Tensor& x, const Tensor& location, const Tensor& width, double least) {
            return ((location - x.log()) / (at::softplus(width) + least)).sigmoid();
        };
    const Tensor weights = at::cat({raw.slice(0, 0, 4), raw.slice(0, 12, 13)}).softmax(0);
    const Tensor heldUp = logLogistic(lateness, raw.slice(0, 4, 8), raw.slice(0, 8, 12), 0.05);
    const Tensor lost = (lateness + 0.02).floor().detach();
    const Tensor more = logLogistic(lost + 1, raw[13], raw[14], 0.1);
    const Tensor now = lost.item<double>() > 0 ? logLogistic(lost + 1e-6, raw[13], raw[14], 0.1)
                                               : at::ones_like(more);
    const Tensor delayed = logLogistic(lateness + 0.02 - lost + 1e-4, raw[15], raw[16], 0.1);
    return (weights.slice(0, 0, 4) * heldUp).sum() + weights[4] * (more + (now - more) * delayed);
}

Tensor
LossOf(const Tensor& raw, const Example& example)
{
    const Tensor survival = SurvivalOf(raw, at::scalar_tensor(example.limit, at::kDouble));
    const Tensor odds = survival / example.share;
    if (!example.isLater)
    {
        return odds.log1p();
    }
    // The density by the logarithm of time is a derivative, too.
    const Tensor lateness =
        at::scalar_tensor(example.sample->lateness, at::kDouble).requires_grad_();
    const Tensor density =
        -lateness *
        torch::autograd::grad({SurvivalOf(raw, lateness)}, {lateness}, {}, true, true)[0];
    return odds.reciprocal().log1p() - (density / survival).log();
}

} // namespace

TEST(ForecastGradient, IsThatOfLibTorch)
{
    codec::Draws draws(1);
    std::vector<float> flat(LatenessNetwork::SIZE);
    for (std::size_t i = 0; i < flat.size(); ++i)
    {
        flat[i] =
            static_cast<float>(i / INPUTS == 1 ? draws.Between(0.5, 2) : 0.08 * draws.Normal());
    }
    const LatenessNetwork network(LatenessNetwork::Shaped(flat));
    for (const float lateness : {0.01F, 0.6F, 1.1F, 3.4F, 40.3F})
    {
        for (const bool isLater : {false, true})
        {
            Sample sample{{}, lateness};
            for (float& input : sample.known)
            {
                input = static_cast<float>(draws.Normal());
            }
            const Example example{&sample, isLater, 0.7F * lateness, 0.05};
            LatenessNetwork::Weights gradient{};
            const double loss = AddGradient(network, example, 1, gradient);

            const Tensor weights = TensorOf(flat.data(), LatenessNetwork::SIZE).requires_grad_();
            const Tensor expected = LossOf(OutputsOf(weights, sample.known), example);
            const Tensor wanted = torch::autograd::grad({expected}, {weights})[0];
            const Tensor found =
                TensorOf(LatenessNetwork::Flat(gradient).data(), LatenessNetwork::SIZE);
            EXPECT_NEAR(loss, expected.item<double>(), 1e-4) << lateness << ' ' << isLater;
            EXPECT_LT((found - wanted).abs().max().item<double>(),
                      1e-4 * wanted.abs().max().item<double>())
                << lateness << ' ' << isLater;
        }
    }
}

} // namespace ns3::forecast
