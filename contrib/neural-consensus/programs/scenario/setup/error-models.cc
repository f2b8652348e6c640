// SPDX-License-Identifier: MIT
#include "error-models.h"

#include "programs/options/attribute-values.h"

#include "ns3/double.h"
#include "ns3/error-model.h"
#include "ns3/gilbert-elliott-error-model.h"
#include "ns3/net-device.h"
#include "ns3/node-list.h"
#include "ns3/node.h"
#include "ns3/packet.h"
#include "ns3/pointer.h"
#include "ns3/random-variable-stream.h"

#include <sstream>
#include <stdexcept>
#include <string_view>

namespace ns3
{

namespace
{

/** Drops what either of two models drops. Both see each packet. */
class ErrorModelPair : public ErrorModel
{
  public:
    ErrorModelPair(Ptr<ErrorModel> first, Ptr<ErrorModel> second)
        : m_first(first),
          m_second(second)
    {
    }

  private:
    bool DoCorrupt(Ptr<Packet> packet) override
    {
        const bool isCorrupt = m_first->IsCorrupt(packet);
        return m_second->IsCorrupt(packet) || isCorrupt;
    }

    void DoReset() override
    {
        m_first->Reset();
        m_second->Reset();
    }

    Ptr<ErrorModel> m_first;
    Ptr<ErrorModel> m_second;
};

/**
 * Spares the short frames by which Wi-Fi stations acknowledge and negotiate. ns-3 3.37 crashes if
 * the acknowledgement of a block-ack agreement is lost.
 */
class LongFramesErrorModel : public ErrorModel
{
  public:
    explicit LongFramesErrorModel(Ptr<ErrorModel> model)
        : m_model(model)
    {
    }

  private:
    bool DoCorrupt(Ptr<Packet> frame) override
    {
        constexpr uint32_t SHORTEST_IP_FRAME = 64;
        constexpr uint32_t HEADER_AND_CHECKSUM = 30; // of a data frame with QoS
        constexpr std::string_view VERSION = NC_NS3_VERSION;
        // Later versions and "3-dev" pass on only the body of a frame.
        constexpr bool IS_WHOLE = VERSION >= "3.37" && VERSION < "3.43";
        if (!IS_WHOLE)
        {
            frame = frame->Copy();
            frame->AddPaddingAtEnd(HEADER_AND_CHECKSUM);
        }
        return frame->GetSize() >= SHORTEST_IP_FRAME && m_model->IsCorrupt(frame);
    }

    void DoReset() override
    {
        m_model->Reset();
    }

    Ptr<ErrorModel> m_model;
};

Ptr<ErrorModel>
MakeErrorModel(const std::string& text)
{
    try
    {
        return DynamicCast<ErrorModel>(ReadObject(text, ErrorModel::GetTypeId()));
    }
    catch (const std::invalid_argument& wrong)
    {
        throw std::invalid_argument(std::string("option --error-model: ") + wrong.what());
    }
}

/**
 * ErrorModel has no AssignStreams(), so this looks for random variables among the attributes.
 * Others keep the streams that ns-3 has given them.
 * @return the number of streams used
 */
int64_t
AssignErrorStreams(Ptr<ErrorModel> model, int64_t stream)
{
    if (const auto bursts = DynamicCast<GilbertElliottErrorModel>(model))
    {
        return bursts->AssignStreams(stream);
    }
    int64_t used = 0;
    for (TypeId type = model->GetInstanceTypeId(); type.IsChildOf(ErrorModel::GetTypeId());
         type = type.GetParent())
    {
        for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
        {
            PointerValue value;
            if (model->GetAttributeFailSafe(type.GetAttribute(i).name, value) &&
                value.Get<RandomVariableStream>())
            {
                value.Get<RandomVariableStream>()->SetStream(stream + used++);
            }
        }
    }
    return used;
}

/** @return a model that is the default of an attribute such as ReceiveErrorModel, or null */
Ptr<ErrorModel>
DefaultErrorModel()
{
    for (uint16_t i = 0; i < TypeId::GetRegisteredN(); ++i)
    {
        const TypeId type = TypeId::GetRegistered(i);
        for (std::size_t place = 0; place < type.GetAttributeN(); ++place)
        {
            const auto value =
                DynamicCast<const PointerValue>(type.GetAttribute(place).initialValue);
            if (value && value->Get<ErrorModel>())
            {
                return value->Get<ErrorModel>();
            }
        }
    }
    return nullptr;
}

} // namespace

std::string
DescribeErrorModel(const std::string& text)
{
    const Ptr<ErrorModel> model = text.empty() ? DefaultErrorModel() : MakeErrorModel(text);
    if (!model)
    {
        return "";
    }
    std::ostringstream words;
    words << model->GetInstanceTypeId().GetName();
    if (const auto errors = DynamicCast<RateErrorModel>(model))
    {
        words << " with an ErrorRate of " << errors->GetRate() << " for each ";
        if (errors->GetUnit() == RateErrorModel::ERROR_UNIT_PACKET)
        {
            words << "packet";
        }
        else
        {
            words << (errors->GetUnit() == RateErrorModel::ERROR_UNIT_BIT ? "bit" : "byte")
                  << " (ErrorUnit=ERROR_UNIT_PACKET counts packets)";
        }
    }
    else if (const auto bursts = DynamicCast<BurstErrorModel>(model))
    {
        words << " with an ErrorRate of " << bursts->GetBurstRate() << " bursts for each packet";
    }
    return words.str();
}

void
CheckErrorModel(const std::string& text)
{
    DoubleValue rate(0);
    if (!text.empty() && MakeErrorModel(text)->GetAttributeFailSafe("ErrorRate", rate) &&
        (rate.Get() < 0 || rate.Get() > 1))
    {
        throw std::invalid_argument("option --error-model: expected an ErrorRate from 0 to 1");
    }
}

void
InstallErrorModels(const std::string& text, int64_t stream)
{
    if (text.empty())
    {
        return;
    }
    bool isInstalled = false;
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        for (uint32_t i = 0; i < (*node)->GetNDevices(); ++i)
        {
            Ptr<Object> receiver = (*node)->GetDevice(i);
            const char* attribute = "ReceiveErrorModel";
            if (PointerValue phy; receiver->GetAttributeFailSafe("Phy", phy) && phy.GetObject())
            {
                receiver = phy.GetObject();
                attribute = "PostReceptionErrorModel";
            }
            PointerValue earlier;
            if (!receiver->GetAttributeFailSafe(attribute, earlier))
            {
                continue; // a loopback or a bridge
            }
            Ptr<ErrorModel> model = MakeErrorModel(text);
            stream += AssignErrorStreams(model, stream);
            if ((*node)->GetDevice(i)->GetInstanceTypeId().GetName() == "ns3::WifiNetDevice")
            {
                model = CreateObject<LongFramesErrorModel>(model);
            }
            if (earlier.GetObject())
            {
                model = CreateObject<ErrorModelPair>(earlier.Get<ErrorModel>(), model);
            }
            receiver->SetAttribute(attribute, PointerValue(model));
            isInstalled = true;
        }
    }
    if (!isInstalled)
    {
        throw std::invalid_argument(
            "option --error-model: no device of this network takes one; --loss works on all");
    }
}

} // namespace ns3
