/* SPDX-License-Identifier: MIT */
/**
 * The failure detectors of neural-consensus, for any program that gets heartbeats.
 *
 * An observer watches any number of peers. Tell it of each heartbeat, and ask whether a peer is
 * suspected, now or by when. The library starts no threads and reads no clock: all times are
 * nanoseconds since any moment, on one clock that is never set back. Calls for one observer must
 * not overlap.
 *
 * Each pointer may be null. No observer gives no peer, and no peer is never suspected.
 */
#ifndef HEARTBEAT_DETECTOR_H
#define HEARTBEAT_DETECTOR_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C"
{
#endif

    /** What one program knows of the paths from its peers. */
    typedef struct hd_observer hd_observer;
    /** A watched peer. */
    typedef struct hd_peer hd_peer;

    /**
     * @param detector as NAME[:key=value,...], like --detector of the programs: "neural",
     *        "neural:false-positives=0.1", "fixed-timeout:timeout=2s"
     * @param period time between two heartbeats of a peer, above 0
     * @param error takes what is wrong, in a line, and has room for `size` bytes; may be null
     * @return null where something is wrong
     */
    hd_observer* hd_open(const char* detector, int64_t period, char* error, size_t size);

    /** Ends an observer and all its peers. */
    void hd_close(hd_observer* observer);

    /**
     * @param id of the peer. If it was watched before, what was learned of its path stays.
     * @param now when its heartbeats are expected from
     */
    hd_peer* hd_watch(hd_observer* observer, uint32_t id, int64_t now);

    /** Ends watching a peer. */
    void hd_forget(hd_peer* peer);

    /**
     * A heartbeat arrived.
     * @param number rises with each heartbeat, and begins anew when the peer restarts
     * @param sent when, by the peer's clock, which may show anything
     * @param now when it arrived
     */
    void hd_heard(hd_peer* peer, uint64_t number, int64_t sent, int64_t now);

    /**
     * The peer tells how full the heap of its garbage collector is. Call it before hd_heard() for
     * each heartbeat with such a reading. "neural" then is patient only when a collection is near.
     * @param young share in use of the part for new objects (eden), from 0 to 1
     * @param old share in use of the part for old ones, likewise
     * @return 0, or -1 where a share is out of range: then the heartbeat counts without a reading
     */
    int hd_heap(hd_peer* peer, double young, double old);

    /** @return whether the peer is suspected at a time, not before the last heartbeat */
    int hd_suspected(const hd_peer* peer, int64_t now);

    /** @return when it will be suspected if no heartbeat arrives; INT64_MAX if never */
    int64_t hd_deadline(const hd_peer* peer);

    /**
     * Says why, such as "silent for 0.84 s, expected a heartbeat within 0.52 s".
     * @return the length of the text, as snprintf()
     */
    int hd_why(const hd_peer* peer, int64_t now, char* text, size_t size);

#ifdef __cplusplus
}
#endif

#endif /* HEARTBEAT_DETECTOR_H */
