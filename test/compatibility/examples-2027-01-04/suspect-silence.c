/* SPDX-License-Identifier: MIT */
/* Says when a stream of lines stops too long to be normal. Each line is a heartbeat, except
 * for what ping says when no answer came:
 *
 *   ping -i 0.2 server-2 | build/bin/suspect-silence 0.2
 *
 * By hand: cc examples/suspect-silence.c -lheartbeat-detector */
#include <heartbeat-detector.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static int64_t now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000LL + time.tv_nsec;
}

/* Reads a byte, and tells whether it ends a heartbeat: 1, 0, or -1 at the end of the input. */
static int read_heartbeat(void)
{
    static char line[256];
    static size_t size;
    const char* failures[] = {"From ", "PING ", "ping: ", "no answer", "Request timeout", "Unreachable"};
    char byte;
    if (read(STDIN_FILENO, &byte, 1) != 1) {
        return -1;
    }
    if (byte != '\n') {
        line[size] = byte;
        size += size + 1 < sizeof line;
        return 0;
    }
    line[size] = '\0';
    size = 0;
    for (size_t i = 0; i < sizeof failures / sizeof *failures; ++i) {
        if (strstr(line, failures[i])) {
            return 0;
        }
    }
    return 1;
}

int main(int argc, char** argv)
{
    char text[4096];
    int64_t period = (int64_t)(1e9 * (argc > 1 ? atof(argv[1]) : 1));
    hd_observer* observer = hd_open("neural", period, text, sizeof text);
    if (!observer) {
        fprintf(stderr, "suspect-silence: %s\n", text);
        return 2;
    }
    hd_peer* peer = hd_watch(observer, 1, now());
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    int suspected = 0;
    int heard = 0;
    for (uint64_t number = 1;;) {
        /* Until a line comes, or its time is over. */
        int64_t left = (hd_deadline(peer) - now()) / 1000000 + 1;
        if (poll(&input, 1, suspected ? -1 : left > 0 ? (int)left : 0) == 0) {
            suspected = hd_suspected(peer, now());
            if (suspected) {
                hd_why(peer, now(), text, sizeof text);
                printf("suspected: %s\n", text);
            }
        } else if ((heard = read_heartbeat()) < 0) {
            break;
        } else if (heard) {
            int64_t arrived = now();
            hd_heard(peer, number++, arrived, arrived);
            if (suspected) {
                printf("back\n");
            }
            suspected = 0;
        }
        fflush(stdout);
    }
    hd_close(observer);
    return 0;
}
