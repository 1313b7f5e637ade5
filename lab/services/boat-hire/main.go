// Boat hire on a lake: what the services share. The first argument says which one runs.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/jinzhu/gorm"
	_ "github.com/lib/pq"
	"go.etcd.io/etcd/clientv3"
)

type Rental struct {
	ID        uint
	Boat      int
	Kind      string
	Pence     int
	State     string
	CreatedAt time.Time
}

var (
	me, _       = os.Hostname()
	running, _  = signal.NotifyContext(context.Background(), syscall.SIGTERM)
	web         = &http.Client{Timeout: 4 * time.Second}
	coordinator *clientv3.Client
)

func main() {
	log.SetFlags(log.LstdFlags | log.Lmicroseconds)
	gin.SetMode(gin.ReleaseMode)
	role := os.Args[1]
	if outside, ok := map[string]func(){"visitors": visitors, "payments": payments}[role]; ok {
		outside()
		return
	}
	log.Printf("%s %s starting", role, os.Getenv("RELEASE"))
	var err error
	coordinator, err = clientv3.New(clientv3.Config{
		Endpoints:            strings.Split(os.Getenv("ETCD_ENDPOINTS"), ","),
		DialTimeout:          5 * time.Second,
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: 3 * time.Second,
	})
	if err != nil {
		log.Fatalf("etcd client: %v", err)
	}
	map[string]func(){"gateway": gateway, "rentals": rentals, "tariffs": tariffs, "biller": biller, "tracker": tracker}[role]()
	log.Print("stopped")
}

func within(seconds time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), seconds*time.Second)
}

// wait sleeps, and says whether the service is to go on.
func wait(d time.Duration) bool {
	select {
	case <-running.Done():
		return false
	case <-time.After(d):
		return true
	}
}

func database() *gorm.DB {
	dsn := "host=db user=boats dbname=boats sslmode=disable connect_timeout=3 statement_timeout=5000 password=%s"
	db, err := gorm.Open("postgres", fmt.Sprintf(dsn, os.Getenv("DB_PASSWORD")))
	if err != nil {
		log.Fatalf("open database: %v", err)
	}
	db.DB().SetMaxOpenConns(10)
	db.DB().SetConnMaxLifetime(time.Minute)
	return db
}

func failed(c *gin.Context, status int, what string, err error) {
	c.AbortWithError(status, fmt.Errorf("%s: %w", what, err))
}

// register keeps the instance in etcd until the service is told to stop.
func register(service string) {
	key := "/services/" + service + "/" + me
	for again := true; again; again = wait(time.Second) {
		ctx, cancel := within(3)
		lease, err := coordinator.Grant(ctx, 10)
		if err == nil {
			_, err = coordinator.Put(ctx, key, me+":8080", clientv3.WithLease(lease.ID))
		}
		cancel()
		var renewals <-chan *clientv3.LeaseKeepAliveResponse
		if err == nil {
			renewals, err = coordinator.KeepAlive(running, lease.ID)
		}
		if err != nil {
			log.Printf("register %s: %v", key, err)
			continue
		}
		log.Printf("registered %s, lease %x", key, lease.ID)
		for range renewals {
		}
		if running.Err() == nil {
			log.Printf("keepalive channel of lease %x closed, registering again", lease.ID)
		}
	}
	ctx, cancel := within(2)
	defer cancel()
	coordinator.Delete(ctx, key)
}

func serve(router *gin.Engine, meanwhile func()) {
	server := &http.Server{Addr: ":8080", Handler: router}
	go func() {
		if err := server.ListenAndServe(); err != http.ErrServerClosed {
			log.Fatal(err)
		}
	}()
	log.Print("listening on :8080")
	meanwhile()
	<-running.Done()
	log.Print("shutting down")
	time.Sleep(1200 * time.Millisecond)
	ctx, cancel := within(5)
	defer cancel()
	server.Shutdown(ctx)
}
