// What the gate of dsdebug needs of package testing. An overlay adds this file.

package testing

import (
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
)

func init() {
	runtime.DsdebugBefore = func(fn func(), first func(any), argument any) func() {
		return func() {
			first(argument)
			fn()
		}
	}
}

// The output does not tell the line of t.Fatal from those of t.Log.
func dsdebugLog(c *common, text string) {
	pc, _, _, _ := runtime.Caller(2)
	switch name := runtime.FuncForPC(pc).Name(); name[strings.LastIndex(name, ".")+1:] {
	case "Error", "Errorf", "Fatal", "Fatalf":
		first, _, _ := strings.Cut(text, "\n")
		runtime.DsdebugNote("failure", c.name, first)
	}
}

func dsdebugWatch(m *M) {
	// Without this flag, a test has started its own binary, and may want it to hang.
	if !runtime.DsdebugIsOn() || !*panicOnExit0 {
		return
	}
	// A panic in another goroutine then shows which test was running.
	if _, isSet := syscall.Getenv("GOTRACEBACK"); !isSet {
		debug.SetTraceback("all")
	}
	timer := m.timer
	runtime.DsdebugWatch(int64(*timeout), func() {
		if timer == nil {
			panic("test timed out")
		}
		timer.Reset(0)
	})
}
