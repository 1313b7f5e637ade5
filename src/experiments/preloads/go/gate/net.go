// What the gate of dsdebug needs of package net. An overlay adds this file.

package net

import "runtime"

func dsdebugPortOf(address Addr) uintptr {
	switch address := address.(type) {
	case *TCPAddr:
		if address != nil {
			return uintptr(address.Port)
		}
	case *UDPAddr:
		if address != nil {
			return uintptr(address.Port)
		}
	}
	return 0
}

func dsdebugPortsOf(c *conn) uintptr {
	if !c.ok() {
		return 0
	}
	return dsdebugPortOf(c.fd.laddr)<<16 | dsdebugPortOf(c.fd.raddr)
}

// Reports a new socket: its own address, and the one that it was asked to have or to reach.
func dsdebugSocket(fd **netFD, local, remote sockaddr) {
	own, asked := "", ""
	if *fd != nil && (*fd).laddr != nil {
		own = (*fd).laddr.String()
	}
	if remote != nil {
		asked = remote.String()
	} else if local != nil {
		asked = local.String()
	}
	runtime.DsdebugNote("socket", own, asked)
}
