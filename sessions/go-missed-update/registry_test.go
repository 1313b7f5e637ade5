package registry

import (
	"testing"
	"time"
)

func TestNodeLearnsTheLeader(t *testing.T) {
	var registry Registry
	go func() {
		time.Sleep(50 * time.Millisecond) // the election
		registry.Elect("n1")
	}()
	if leader := registry.AwaitLeader(); leader != "n1" {
		t.Fatalf("the leader is %q", leader)
	}
}
