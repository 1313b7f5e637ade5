// Each line that ends in a comment takes the steps that the comment names.
package steps

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

func TestChannels(t *testing.T) {
	a, b := make(chan int, 1), make(chan int, 1)
	a <- 1   // channel send, after channel send
	<-a      // channel receive, after channel receive
	close(b) // channel close, after channel close
	select { // select, after select
	case <-a:
	case <-b:
	}
	select {
	case a <- 1: // select
	default:
	}
	done := make(chan int)
	go func() { close(done) }() // goroutine start, after go
	<-done
}

func TestSync(t *testing.T) {
	var mu sync.Mutex
	var rw sync.RWMutex
	var group sync.WaitGroup
	var once sync.Once
	var table sync.Map
	var pool sync.Pool
	cond := sync.NewCond(&mu)
	mu.Lock()         // Mutex.Lock
	group.Go(func() { // WaitGroup.Add, goroutine start
		mu.Lock()
		cond.Signal()    // Cond.Signal, after Cond.Signal
		cond.Broadcast() // Cond.Broadcast
		mu.Unlock()
	})
	cond.Wait()  // Cond.Wait, after Cond.Wait
	mu.Unlock()  // Mutex.Unlock, after Mutex.Unlock
	group.Wait() // WaitGroup.Wait, after WaitGroup.Wait
	group.Add(1)
	group.Done()        // WaitGroup.Done, after WaitGroup.Done
	rw.RLock()          // RWMutex.RLock
	rw.RUnlock()        // after RWMutex.RUnlock
	rw.Lock()           // RWMutex.Lock
	rw.Unlock()         // RWMutex.Unlock
	rw.RLocker().Lock() // RWMutex.RLock
	once.Do(func() {})  // Once.Do
	table.Store(1, 2)   // Map.Store
	table.Load(1)       // Map.Load
	pool.Put(&mu)       // after Pool.Put
	pool.Get()          // Pool.Get
}

func TestTime(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	_, expire := context.WithTimeout(ctx, time.Hour) // after context.WithTimeout
	expire()                                         // cancel
	cancel()                                         // cancel, after cancel
	timer := time.NewTimer(time.Hour)                // after time.NewTimer
	timer.Reset(time.Hour)                           // Timer.Reset, after Timer.Reset
	timer.Stop()                                     // Timer.Stop
	time.AfterFunc(time.Hour, func() {})             // after time.AfterFunc
	<-time.After(1)                                  // after time.After
	time.NewTicker(time.Hour).Stop()                 // after time.NewTicker, Ticker.Stop
	time.Sleep(1)                                    // after time.Sleep
}

func TestPipes(t *testing.T) {
	reader, writer := io.Pipe()
	go func() {
		io.WriteString(writer, "a") // PipeWriter.Write
		writer.Close()              // PipeWriter.Close
	}()
	io.ReadAll(reader) // PipeReader.Read, after PipeReader.Read
	near, far := net.Pipe()
	go far.Read(make([]byte, 1))
	near.Write([]byte("a")) // net.Pipe write
	near.Close()            // net.Pipe close
}

func TestSockets(t *testing.T) {
	listener, _ := net.Listen("tcp", "127.0.0.1:0")        // net.Listen
	client, _ := net.Dial("tcp", listener.Addr().String()) // net.Dial, after net.Dial
	server, _ := listener.Accept()                         // Listener.Accept
	client.Write([]byte("a"))                              // Conn.Write
	server.Read(make([]byte, 1))                           // Conn.Read, after Conn.Read
	client.Close()                                         // Conn.Close
	udp, _ := net.ListenPacket("udp", "127.0.0.1:0")
	udp.WriteTo([]byte("a"), udp.LocalAddr()) // UDPConn.WriteTo
	udp.ReadFrom(make([]byte, 1))             // UDPConn.ReadFrom
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Write([]byte("a")) // ResponseWriter.Write
	}))
	defer web.Close()
	http.Get(web.URL + "/tasks?token=hidden") // Client.Do, after Client.Do
}

func TestFiles(t *testing.T) {
	path := filepath.Join(t.TempDir(), "claim")
	os.WriteFile(path, []byte("a"), 0o600) // os.OpenFile, File.Write, after File.Close
	os.ReadFile(path)                      // File.Read
	os.Stat(path)                          // os.Stat
	os.Rename(path, path+"2")              // os.Rename
	os.Remove(path + "2")                  // os.Remove
}
