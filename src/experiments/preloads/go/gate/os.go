// What the gate of dsdebug needs of package os. An overlay adds this file.

package os

import (
	"runtime"
	"syscall"
)

func init() {
	if runtime.DsdebugIsOn() {
		folder, _ := syscall.Getwd()
		runtime.DsdebugIdentify(syscall.Getpid(), folder)
	}
}

// The name of a file whose steps count. Output does not.
func dsdebugNameOf(f *File) string {
	if f == nil || f.file == nil || f.name == "/dev/stdout" || f.name == "/dev/stderr" {
		return ""
	}
	return f.name
}

func dsdebugAbsolute(name string) string {
	if name == "" || name[0] == '/' {
		return name
	}
	folder, _ := syscall.Getwd()
	return folder + "/" + name
}

func dsdebugChange(name string) {
	if !runtime.DsdebugIsTemporary(name) {
		runtime.DsdebugNote("change", dsdebugAbsolute(name), "")
	}
}

// Returns whether it has reported the operation.
func dsdebugDestroy(operation, name, other string) bool {
	if name == "" || runtime.DsdebugIsTemporary(name) && (other == "" || runtime.DsdebugIsTemporary(other)) {
		return false
	}
	runtime.DsdebugDestroy(operation, dsdebugAbsolute(name), dsdebugAbsolute(other))
	return true
}

// A child such as rm may destroy files too. dsdebug reads its words, which the unit separator joins.
func dsdebugStart(argv []string, attributes *ProcAttr) {
	folder, words := ".", ""
	if attributes != nil && attributes.Dir != "" {
		folder = attributes.Dir
	}
	for _, word := range argv {
		words += word + "\x1f"
	}
	runtime.DsdebugDestroy("start", dsdebugAbsolute(folder), words)
}
