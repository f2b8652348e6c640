#include "neural-torch-gru.h"

#include <algorithm>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

using torch::autograd::AutogradContext;
using torch::autograd::tensor_list;

/** Sizes of one step. The loops below are plain so that the compiler vectorises them. */
struct StepSize
{
    int64_t sequences;
    int64_t hidden;
};

/** What one step works on; rows of `hidden` values for each sequence and gate. */
struct Step
{
    const float* input;     //!< what the input adds to reset, update and candidate
    const float* recurrent; //!< what the state adds to them
    const float* before;    //!< state
    float* gates;           //!< reset and update
    float* candidate;
    float* after; //!< state
};

void
AddGates(const Step& step, StepSize size)
{
    const int64_t h = size.hidden;
    for (int64_t s = 0; s < size.sequences; ++s)
    {
        const float* __restrict input = step.input + s * 3 * h;
        const float* __restrict recurrent = step.recurrent + s * 3 * h;
        float* __restrict gates = step.gates + s * 2 * h;
        for (int64_t k = 0; k < 2 * h; ++k)
        {
            gates[k] = input[k] + recurrent[k];
        }
    }
}

/** Leaves twice the candidate before activation: tanh(x) = 2 sigmoid(2 x) - 1. */
void
AddCandidate(const Step& step, StepSize size)
{
    const int64_t h = size.hidden;
    for (int64_t s = 0; s < size.sequences; ++s)
    {
        const float* __restrict input = step.input + (s * 3 + 2) * h;
        const float* __restrict recurrent = step.recurrent + (s * 3 + 2) * h;
        const float* __restrict reset = step.gates + s * 2 * h;
        float* __restrict candidate = step.candidate + s * h;
        for (int64_t k = 0; k < h; ++k)
        {
            candidate[k] = 2.0F * (input[k] + reset[k] * recurrent[k]);
        }
    }
}

void
UpdateState(const Step& step, StepSize size)
{
    const int64_t h = size.hidden;
    for (int64_t s = 0; s < size.sequences; ++s)
    {
        const float* __restrict update = step.gates + (s * 2 + 1) * h;
        const float* __restrict before = step.before + s * h;
        float* __restrict candidate = step.candidate + s * h;
        float* __restrict after = step.after + s * h;
        for (int64_t k = 0; k < h; ++k)
        {
            candidate[k] = 2.0F * candidate[k] - 1.0F;
            after[k] = candidate[k] + update[k] * (before[k] - candidate[k]);
        }
    }
}

/** One step of the backward pass. */
struct StepBack
{
    const float* recurrent; //!< as in Step
    const float* before;
    const float* gates;
    const float* candidate;
    const float* outputGrad; //!< of the state after, from the layer above
    float* stateGrad;     //!< of the state after, from the step after; then a part of that before
    float* inputGrad;     //!< of what the input adds
    float* recurrentGrad; //!< of what the state adds
};

void
GoBack(const StepBack& step, StepSize size)
{
    const int64_t h = size.hidden;
    for (int64_t s = 0; s < size.sequences; ++s)
    {
        const float* __restrict recurrent = step.recurrent + (s * 3 + 2) * h;
        const float* __restrict before = step.before + s * h;
        const float* __restrict reset = step.gates + s * 2 * h;
        const float* __restrict update = reset + h;
        const float* __restrict candidate = step.candidate + s * h;
        const float* __restrict above = step.outputGrad + s * h;
        float* __restrict state = step.stateGrad + s * h;
        float* __restrict resetGrad = step.inputGrad + s * 3 * h;
        float* __restrict updateGrad = resetGrad + h;
        float* __restrict candidateGrad = resetGrad + 2 * h;
        float* __restrict recurrentGrad = step.recurrentGrad + s * 3 * h;
        for (int64_t k = 0; k < h; ++k)
        {
            const float grad = above[k] + state[k];
            const float inner = grad * (1.0F - update[k]) * (1.0F - candidate[k] * candidate[k]);
            resetGrad[k] = inner * recurrent[k] * reset[k] * (1.0F - reset[k]);
            updateGrad[k] = grad * (before[k] - candidate[k]) * update[k] * (1.0F - update[k]);
            candidateGrad[k] = inner;
            recurrentGrad[k] = resetGrad[k];
            recurrentGrad[h + k] = updateGrad[k];
            recurrentGrad[2 * h + k] = inner * reset[k];
            state[k] = grad * update[k];
        }
    }
}

/** Sets the rows of sequences that begin at this step to 0. */
void
ClearFresh(const uint8_t* fresh, float* rows, StepSize size)
{
    for (int64_t s = 0; s < size.sequences; ++s)
    {
        if (fresh[s] != 0)
        {
            std::fill_n(rows + s * size.hidden, size.hidden, 0.0F);
        }
    }
}

} // namespace

void
StepGru(const torch::Tensor& inputGates,
        const torch::Tensor& before,
        const GruWeights& weights,
        const GruStep& step)
{
    const StepSize size{before.size(0), before.size(1)};
    at::addmm_out(step.recurrent, weights.bias, before, weights.weight.t());
    const Step part{inputGates.data_ptr<float>(),
                    step.recurrent.data_ptr<float>(),
                    before.data_ptr<float>(),
                    step.gates.data_ptr<float>(),
                    step.candidate.data_ptr<float>(),
                    step.after.data_ptr<float>()};
    AddGates(part, size);
    step.gates.sigmoid_();
    AddCandidate(part, size);
    step.candidate.sigmoid_();
    UpdateState(part, size);
}

namespace
{

class Recurrence : public torch::autograd::Function<Recurrence>
{
  public:
    static torch::Tensor forward(AutogradContext* context,
                                 const torch::Tensor& inputGates,
                                 const torch::Tensor& first,
                                 const torch::Tensor& fresh,
                                 const torch::Tensor& weight,
                                 const torch::Tensor& bias)
    {
        const int64_t steps = inputGates.size(0);
        const StepSize size{inputGates.size(1), weight.size(1)};
        const torch::Tensor input = inputGates.contiguous();
        const auto make = [&](int64_t width) {
            return torch::empty({steps, size.sequences, width}, input.options());
        };
        const torch::Tensor recurrent = make(3 * size.hidden);
        const torch::Tensor gates = make(2 * size.hidden);
        const torch::Tensor candidates = make(size.hidden);
        const torch::Tensor before = make(size.hidden);
        torch::Tensor after = make(size.hidden);
        for (int64_t t = 0; t < steps; ++t)
        {
            torch::Tensor from = before[t];
            from.copy_(t == 0 ? first : after[t - 1]);
            ClearFresh(fresh[t].data_ptr<uint8_t>(), from.data_ptr<float>(), size);
            torch::Tensor added = recurrent[t];
            torch::Tensor gate = gates[t];
            torch::Tensor candidate = candidates[t];
            torch::Tensor state = after[t];
            StepGru(input[t], from, {weight, bias}, {added, gate, candidate, state});
        }
        context->save_for_backward({weight});
        context->saved_data["fresh"] = fresh;
        context->saved_data["recurrent"] = recurrent;
        context->saved_data["gates"] = gates;
        context->saved_data["candidates"] = candidates;
        context->saved_data["before"] = before;
        return after;
    }

    static tensor_list backward(AutogradContext* context, tensor_list gradients)
    {
        const torch::Tensor weight = context->get_saved_variables()[0];
        const torch::Tensor fresh = context->saved_data["fresh"].toTensor();
        const torch::Tensor recurrent = context->saved_data["recurrent"].toTensor();
        const torch::Tensor gates = context->saved_data["gates"].toTensor();
        const torch::Tensor candidates = context->saved_data["candidates"].toTensor();
        const torch::Tensor before = context->saved_data["before"].toTensor();
        const torch::Tensor outputGrad = gradients[0].contiguous();
        const int64_t steps = gates.size(0);
        const StepSize size{gates.size(1), weight.size(1)};
        const torch::Tensor inputGrad = torch::empty_like(recurrent);
        const torch::Tensor recurrentGrad = torch::empty_like(recurrent);
        torch::Tensor stateGrad = torch::zeros_like(before[0]);
        for (int64_t t = steps - 1; t >= 0; --t)
        {
            const torch::Tensor added = recurrentGrad[t];
            GoBack({recurrent[t].data_ptr<float>(),
                    before[t].data_ptr<float>(),
                    gates[t].data_ptr<float>(),
                    candidates[t].data_ptr<float>(),
                    outputGrad[t].data_ptr<float>(),
                    stateGrad.data_ptr<float>(),
                    inputGrad[t].data_ptr<float>(),
                    added.data_ptr<float>()},
                   size);
            stateGrad.addmm_(added, weight);
            ClearFresh(fresh[t].data_ptr<uint8_t>(), stateGrad.data_ptr<float>(), size);
        }
        const int64_t rows = steps * size.sequences;
        const torch::Tensor flat = recurrentGrad.view({rows, 3 * size.hidden});
        return {inputGrad,
                stateGrad,
                torch::Tensor(),
                flat.t().mm(before.view({rows, size.hidden})),
                flat.sum(0)};
    }
};

} // namespace

torch::Tensor
RunGru(const torch::Tensor& inputGates,
       const torch::Tensor& state,
       const torch::Tensor& fresh,
       const GruWeights& weights)
{
    return Recurrence::apply(inputGates, state, fresh, weights.weight, weights.bias);
}

} // namespace ns3::neural
