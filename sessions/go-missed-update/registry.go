// Package registry tells the nodes of a cluster who leads it.
package registry

import (
	"os"
	"sync"
)

var fixed = os.Getenv("FIXED") == "1"

type Registry struct {
	mu      sync.Mutex
	leader  string
	waiters []chan string
}

// Elect stores the leader, and tells those who wait for one.
func (r *Registry) Elect(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leader = name
	for _, waiter := range r.waiters {
		waiter <- name
	}
	r.waiters = nil
}

// AwaitLeader blocks until there is a leader.
func (r *Registry) AwaitLeader() string {
	r.mu.Lock()
	leader := r.leader
	r.mu.Unlock()
	if leader != "" {
		return leader
	}
	waiter := make(chan string, 1)
	r.mu.Lock()
	if fixed && r.leader != "" {
		waiter <- r.leader
	} else {
		r.waiters = append(r.waiters, waiter)
	}
	r.mu.Unlock()
	return <-waiter
}
