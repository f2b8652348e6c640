#include "neural-torch-script.h"

#include "calibration.h"
#include "model-config.h"
#include "model/codec/used-files.h"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <torch/script.h>
#include <utility>

namespace ns3::neural
{

namespace
{

std::vector<std::string>
Texts(const torch::jit::Module& module, const char* name)
{
    std::vector<std::string> texts;
    const c10::IValue value = module.attr(name, c10::IValue());
    if (!value.isList())
    {
        throw std::invalid_argument(
            std::string("expected an attribute '") + name +
            "', a list of names. torch.jit.trace drops attributes: save a classifier with "
            "torch.jit.script(module).save(), and name a forecast by the key forecast");
    }
    for (const c10::IValue& each : value.toListRef())
    {
        texts.push_back(each.isString() ? each.toStringRef() : "");
    }
    return texts;
}

/** @return the attribute, or what it is by default where there is none */
std::size_t
Number(const torch::jit::Module& module, const char* name, int64_t least, int64_t usual)
{
    constexpr int64_t MOST = 1024;
    const c10::IValue value = module.attr(name, c10::IValue(usual));
    if (!value.isInt() || value.toInt() < least || value.toInt() > MOST)
    {
        throw std::invalid_argument(std::string("expected an attribute '") + name +
                                    "', a whole number from " + std::to_string(least) + " to " +
                                    std::to_string(MOST));
    }
    return static_cast<std::size_t>(value.toInt());
}

ModelConfig
ConfigOf(const torch::jit::Module& module)
{
    ModelConfig config;
    config.type = ModelType::STREAMING;
    config.features = Texts(module, "features");
    const auto profile = ProfileOf(config.features);
    const std::vector<std::string> classes = Texts(module, "classes");
    const auto& known = FailureClassNames();
    if (!profile || !std::equal(classes.begin(), classes.end(), known.begin(), known.end()))
    {
        throw std::invalid_argument("expected features and the classes of this "
                                    "version");
    }
    config.profile = *profile;
    config.hidden = Number(module, "state", 0, 0);
    config.window = Number(module, "window", 1, static_cast<int64_t>(config.window));
    return config;
}

torch::Tensor
IndicesOf(const std::vector<uint32_t>& peers)
{
    return torch::tensor(std::vector<int64_t>(peers.begin(), peers.end()));
}

class ScriptScorer : public PeerScorer
{
  public:
    ScriptScorer(torch::jit::Module module, std::string path)
        : PeerScorer(ConfigOf(module)),
          m_module(std::move(module)),
          m_path(std::move(path)),
          m_width(m_config.Inputs().size())
    {
        m_module.eval();
        const std::vector<float> rows(2 * m_width);
        SetPeerCount(2);
        Run({0, 1}, rows.data(), m_states); // whether it keeps to its word
    }

    void SetPeerCount(std::size_t peers) override
    {
        for (torch::Tensor* kept : {&m_states, &m_earlier, &m_logits})
        {
            const int64_t more = static_cast<int64_t>(peers) - kept->size(0);
            *kept = more < 0 ? kept->slice(0, 0, more)
                             : torch::cat({*kept, kept->new_zeros({more, kept->size(1)})});
        }
    }

    void Forget(uint32_t peer) override
    {
        m_states[peer].zero_();
    }

    void Take(const std::vector<uint32_t>& peers, const float* rows) override
    {
        const auto [logits, states] = Run(peers, rows, m_states);
        const torch::Tensor indices = IndicesOf(peers);
        m_earlier.index_copy_(0, indices, m_states.index_select(0, indices));
        m_states.index_copy_(0, indices, states);
        m_logits.index_copy_(0, indices, logits);
    }

    void Score(const std::vector<uint32_t>& peers, Wanted, Scores* scores) override
    {
        Tell(m_logits.index_select(0, IndicesOf(peers)), scores);
    }

    bool CanPeek() const override
    {
        return true;
    }

    void Peek(const std::vector<uint32_t>& peers, const float* rows, Scores* scores) override
    {
        Tell(Run(peers, rows, m_earlier).first, scores);
    }

  private:
    /** @return logits, [peers, classes], and states, [peers, state] */
    std::pair<torch::Tensor, torch::Tensor> Run(const std::vector<uint32_t>& peers,
                                                const float* rows,
                                                const torch::Tensor& states)
    {
        const c10::InferenceMode inference;
        const auto count = static_cast<int64_t>(peers.size());
        torch::Tensor input = torch::empty({count, static_cast<int64_t>(m_width)});
        std::copy_n(rows, peers.size() * m_width, input.data_ptr<float>());
        const c10::IValue answer =
            m_module.forward({input, states.index_select(0, IndicesOf(peers))});
        const auto isRight = [count](const c10::IValue& value, std::size_t width) {
            return value.isTensor() && value.toTensor().scalar_type() == torch::kFloat &&
                   value.toTensor().sizes() ==
                       at::IntArrayRef({count, static_cast<int64_t>(width)}) &&
                   value.toTensor().isfinite().all().item<bool>();
        };
        if (!answer.isTuple() || answer.toTupleRef().elements().size() != 2 ||
            !isRight(answer.toTupleRef().elements()[0], CLASS_COUNT) ||
            !isRight(answer.toTupleRef().elements()[1], m_config.hidden))
        {
            throw std::runtime_error("model file " + m_path + ": expected finite logits, [" +
                                     std::to_string(count) + ", " + std::to_string(CLASS_COUNT) +
                                     "], and a state, [" + std::to_string(count) + ", " +
                                     std::to_string(m_config.hidden) + "], of forward()");
        }
        const auto& both = answer.toTupleRef().elements();
        return {both[0].toTensor().contiguous(), both[1].toTensor().contiguous()};
    }

    static void Tell(const torch::Tensor& logits, Scores* scores)
    {
        const torch::Tensor probabilities = logits.softmax(1);
        const float* from = probabilities.data_ptr<float>();
        for (int64_t i = 0; i < logits.size(0); ++i, from += CLASS_COUNT)
        {
            scores[i].anomaly = 0;
            std::copy_n(from, CLASS_COUNT, scores[i].probability.begin());
        }
    }

    torch::jit::Module m_module;
    std::string m_path;
    std::size_t m_width; //!< features of a row
    //! After the last row of each peer, [peers, state]
    torch::Tensor m_states{torch::zeros({0, static_cast<int64_t>(m_config.hidden)})};
    torch::Tensor m_earlier{m_states}; //!< before that row
    torch::Tensor m_logits{torch::zeros({0, CLASS_COUNT})};
};

/** @return the module, on the CPU wherever it was saved */
torch::jit::Module
ReadModule(const std::string& path)
{
    codec::NoteUsedFile(path);
    try
    {
        return torch::jit::load(path, torch::kCPU);
    }
    catch (const c10::Error& e)
    {
        const std::string reason = e.what_without_backtrace();
        throw std::invalid_argument("expected a module of TorchScript, as "
                                    "torch.jit.script(module).save() writes it; LibTorch says: " +
                                    reason.substr(0, reason.find('\n')));
    }
}

/** Asks a module for the chances that the next heartbeat is later than each moment. */
class ScriptForecast
{
  public:
    ScriptForecast(const torch::jit::Module& module, std::string path)
        : m_module(module),
          m_path(std::move(path)),
          m_moments(
              torch::tensor(at::ArrayRef<double>(forecast::Outlook::Moments())).to(torch::kFloat))
    {
        m_module.eval();
        (*this)({}); // a module that does not fit is refused before the run
    }

    forecast::Outlook operator()(const forecast::Inputs& known)
    {
        constexpr float ROUNDING = 1e-4F;
        const c10::InferenceMode inference;
        const torch::Tensor answer = Ask(torch::tensor(at::ArrayRef<float>(known)).unsqueeze(0));
        std::array<float, forecast::MOMENTS> chances{};
        std::copy_n(answer.data_ptr<float>(), chances.size(), chances.begin());
        float before = 1;
        for (const float chance : chances)
        {
            if (!(chance >= -ROUNDING && chance <= before + ROUNDING))
            {
                Refuse("got the chance " + std::to_string(chance) + " after " +
                       std::to_string(before));
            }
            before = chance;
        }
        return forecast::Outlook(chances);
    }

  private:
    torch::Tensor Ask(const torch::Tensor& inputs)
    {
        c10::IValue answer;
        try
        {
            answer = m_module.forward({inputs, m_moments.clone()});
        }
        catch (const c10::Error& e)
        {
            const std::string reason = e.what_without_backtrace();
            Refuse("LibTorch says: " + reason.substr(0, reason.find('\n')));
        }
        catch (const std::exception& e)
        {
            // The interpreter tells the cause behind a traceback.
            const std::string reason = e.what();
            const std::size_t end = reason.find_last_not_of('\n') + 1;
            const std::size_t begin = reason.rfind('\n', end - 1) + 1;
            Refuse("LibTorch says: " + reason.substr(begin, end - begin));
        }
        if (!answer.isTensor() ||
            answer.toTensor().sizes() != at::IntArrayRef({1, m_moments.size(0)}))
        {
            Refuse("got another shape");
        }
        return answer.toTensor().to(torch::kFloat).contiguous();
    }

    [[noreturn]] void Refuse(const std::string& what) const
    {
        const std::string moments = std::to_string(forecast::MOMENTS);
        throw std::runtime_error("forecast " + m_path + ": expected forward(inputs [1, " +
                                 std::to_string(forecast::INPUTS) + "], lateness [" + moments +
                                 "]) to return chances [1, " + moments +
                                 "] that fall from at most 1 to at least 0; " + what);
    }

    torch::jit::Module m_module;
    std::string m_path;
    torch::Tensor m_moments; //!< in periods
};

} // namespace

std::unique_ptr<forecast::Forecaster>
LoadScriptForecast(const std::string& path)
{
    try
    {
        return std::make_unique<forecast::Forecaster>(ScriptForecast(ReadModule(path), path));
    }
    catch (const std::invalid_argument& e)
    {
        throw std::runtime_error("forecast " + path + ": " + e.what());
    }
}

std::unique_ptr<PeerScorer>
LoadScript(const std::string& path)
{
    try
    {
        return std::make_unique<ScriptScorer>(ReadModule(path), path);
    }
    catch (const std::invalid_argument& e)
    {
        throw std::runtime_error("model file " + path + ": " + e.what());
    }
}

} // namespace ns3::neural
