#include "ns3/callback.h"
#include "ns3/dual-trace.h"
#include "ns3/object.h"
#include "ns3/trace-source-accessor.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;

namespace
{

/** Told a server's name and load, where programs once were told the load alone. */
class Source : public Object
{
  public:
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::DualTraceTestSource")
                                .SetParent<Object>()
                                .AddTraceSource("Load",
                                                "load of a server",
                                                MakeTraceSourceAccessor(&Source::m_load),
                                                "ns3::Source::LoadCallback");
        return tid;
    }

    void Report(const std::string& server, double load)
    {
        m_load.now(server, load);
        m_load.before(load);
    }

  private:
    DualTrace<void(const std::string&, double), void(double)> m_load;
};

std::vector<std::string> g_heard;

void
HearNow(const std::string& server, double load)
{
    g_heard.push_back(server + " " + std::to_string(static_cast<int>(load)));
}

void
HearBefore(double load)
{
    g_heard.push_back(std::to_string(static_cast<int>(load)));
}

void
HearNowAt(std::string path, const std::string& server, double load)
{
    g_heard.push_back(path + ": " + server + " " + std::to_string(static_cast<int>(load)));
}

void
HearBeforeAt(std::string path, double load)
{
    g_heard.push_back(path + ": " + std::to_string(static_cast<int>(load)));
}

using Heard = std::vector<std::string>;

} // namespace

TEST(DualTrace, EachCallbackIsCalledWithTheArgumentsThatItHas)
{
    g_heard.clear();
    Ptr<Source> source = CreateObject<Source>();
    ASSERT_TRUE(source->TraceConnectWithoutContext("Load", MakeCallback(&HearBefore)));
    ASSERT_TRUE(source->TraceConnectWithoutContext("Load", MakeCallback(&HearNow)));
    ASSERT_TRUE(source->TraceConnect("Load", "here", MakeCallback(&HearBeforeAt)));
    ASSERT_TRUE(source->TraceConnect("Load", "there", MakeCallback(&HearNowAt)));
    source->Report("a", 3);
    EXPECT_EQ(g_heard, (Heard{"a 3", "there: a 3", "3", "here: 3"}));
}

TEST(DualTrace, EachCallbackCanBeTakenAway)
{
    g_heard.clear();
    Ptr<Source> source = CreateObject<Source>();
    source->TraceConnectWithoutContext("Load", MakeCallback(&HearBefore));
    source->TraceConnectWithoutContext("Load", MakeCallback(&HearNow));
    source->TraceDisconnectWithoutContext("Load", MakeCallback(&HearBefore));
    source->Report("a", 3);
    source->TraceDisconnectWithoutContext("Load", MakeCallback(&HearNow));
    source->Report("b", 4);
    EXPECT_EQ(g_heard, Heard{"a 3"});
}
