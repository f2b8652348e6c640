#ifndef DUAL_TRACE_H
#define DUAL_TRACE_H

#include "ns3/callback.h"
#include "ns3/traced-callback.h"

#include <string>

namespace ns3
{

template <typename Now, typename Before>
class DualTrace;

/**
 * A trace source whose arguments have changed, and which still takes callbacks with those that it
 * had before.
 */
template <typename... Now, typename... Before>
class DualTrace<void(Now...), void(Before...)>
{
  public:
    TracedCallback<Now...> now;       //!< for callbacks with the present arguments
    TracedCallback<Before...> before; //!< for those with the former ones

    // What ns-3 asks of a trace source.
    void ConnectWithoutContext(const CallbackBase& callback)
    {
        IsOld<>(callback) ? before.ConnectWithoutContext(callback)
                          : now.ConnectWithoutContext(callback);
    }

    void Connect(const CallbackBase& callback, std::string path)
    {
        IsOld<std::string>(callback) ? before.Connect(callback, path) : now.Connect(callback, path);
    }

    void DisconnectWithoutContext(const CallbackBase& callback)
    {
        IsOld<>(callback) ? before.DisconnectWithoutContext(callback)
                          : now.DisconnectWithoutContext(callback);
    }

    void Disconnect(const CallbackBase& callback, std::string path)
    {
        IsOld<std::string>(callback) ? before.Disconnect(callback, path)
                                     : now.Disconnect(callback, path);
    }

  private:
    /** What fits neither is left to `now`, whose message names the present arguments. */
    template <typename... Context>
    static bool IsOld(const CallbackBase& callback)
    {
        return !Callback<void, Context..., Now...>().CheckType(callback) &&
               Callback<void, Context..., Before...>().CheckType(callback);
    }
};

} // namespace ns3

#endif /* DUAL_TRACE_H */
