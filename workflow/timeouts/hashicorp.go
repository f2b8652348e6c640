// SPDX-License-Identifier: MIT

// Measures how long hashicorp/raft commits nothing after its leader falls silent, with its defaults and a
// network in memory. It takes the library from GOPATH; Debian's golang-github-hashicorp-raft-dev is there:
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run workflow/timeouts/hashicorp.go
//
// Over 120 crashes, the median of version 1.7.1 is within 0.1 s of the model of recommend-timeouts. Version
// 1.5 needs 0.8 s longer.
package main

import (
	"fmt"
	"io"
	"math/rand"
	"sort"
	"time"

	"github.com/hashicorp/raft"
)

const crashes = 120

// Returns the server that committed an entry, once one other than `except` does.
func commit(servers []*raft.Raft, except int) int {
	for ; ; time.Sleep(2 * time.Millisecond) {
		for place, server := range servers {
			if place != except && server.State() == raft.Leader && server.Barrier(0).Error() == nil {
				return place
			}
		}
	}
}

// Returns the seconds without a commit in a new cluster.
func crash(size int) float64 {
	var members raft.Configuration
	var links []*raft.InmemTransport
	for len(links) < size {
		address, link := raft.NewInmemTransport("")
		for _, other := range links {
			link.Connect(other.LocalAddr(), other)
			other.Connect(address, link)
		}
		links = append(links, link)
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(address), Address: address})
	}
	var servers []*raft.Raft
	for _, link := range links {
		config, store := raft.DefaultConfig(), raft.NewInmemStore()
		config.LocalID, config.LogOutput = raft.ServerID(link.LocalAddr()), io.Discard
		server, err := raft.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), link)
		if err != nil {
			panic(err)
		}
		defer server.Shutdown()
		server.BootstrapCluster(members)
		servers = append(servers, server)
	}
	commit(servers, -1)
	time.Sleep(10*time.Second + time.Duration(rand.Int63n(int64(5*time.Second)))) // timers drift apart
	leader := commit(servers, -1)
	links[leader].DisconnectAll()
	for _, link := range links {
		link.Disconnect(links[leader].LocalAddr())
	}
	began := time.Now()
	commit(servers, leader)
	return time.Since(began).Seconds()
}

func main() {
	for _, size := range []int{3, 5} {
		results := make(chan float64)
		for i := 0; i < crashes; i++ {
			go func() { results <- crash(size) }()
		}
		var seconds []float64
		for len(seconds) < crashes {
			seconds = append(seconds, <-results)
		}
		sort.Float64s(seconds)
		fmt.Printf("%d servers: %.2f s (95 %%: %.2f s)\n", size, seconds[crashes/2], seconds[crashes*95/100])
	}
}
