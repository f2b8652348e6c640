#ifndef NEURAL_TORCH_GRU_H
#define NEURAL_TORCH_GRU_H

namespace at
{
class Tensor;
}

namespace ns3::neural
{

/** The recurrent part of a gated recurrent unit (Cho et al. 2014, as in torch::nn::GRU). */
struct GruWeights
{
    const at::Tensor& weight; //!< [3 hidden, hidden]: reset, update, candidate
    const at::Tensor& bias;   //!< [3 hidden]
};

/** What a step computes on its way, one row a sequence. */
struct GruStep
{
    at::Tensor& recurrent; //!< what the state adds to the gates, [sequences, 3 hidden]
    at::Tensor& gates;     //!< reset and update, [sequences, 2 hidden]
    at::Tensor& candidate; //!< [sequences, hidden]
    at::Tensor& after;     //!< state, [sequences, hidden]
};

/**
 * One step, without gradients and without memory of its own.
 * @param inputGates [sequences, 3 hidden], contiguous
 * @param before state, [sequences, hidden], contiguous
 * @param weights of the recurrence
 * @param step takes the results; contiguous tensors of the right shape
 */
void StepGru(const at::Tensor& inputGates,
             const at::Tensor& before,
             const GruWeights& weights,
             const GruStep& step);

/**
 * Runs a GRU over many sequences side by side, on a CPU. What the inputs add to the gates comes
 * ready, so that one matrix product does it for all steps.
 * @param inputGates [steps, sequences, 3 hidden]
 * @param state before the first step, [sequences, hidden]
 * @param fresh [steps, sequences], bytes: 1 where a sequence begins anew, from state 0
 * @param weights of the recurrence
 * @return the state after each step, [steps, sequences, hidden]
 */
at::Tensor RunGru(const at::Tensor& inputGates,
                  const at::Tensor& state,
                  const at::Tensor& fresh,
                  const GruWeights& weights);

} // namespace ns3::neural

#endif /* NEURAL_TORCH_GRU_H */
