// A cooperative's grain store. One program; its first argument says which service it is.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	_ "github.com/lib/pq"
	log "github.com/sirupsen/logrus"
)

var running, _ = signal.NotifyContext(context.Background(), syscall.SIGTERM)

func main() {
	log.SetFormatter(&log.TextFormatter{TimestampFormat: "2006-01-02T15:04:05.000Z07:00"})
	log.WithFields(log.Fields{"service": os.Args[1], "version": os.Getenv("VERSION")}).Info("starting")
	map[string]func(){
		"gateway": gateway, "intake": intake, "grading": grading, "statements": statements,
		"relay": relay, "settler": settler, "lorries": lorries,
	}[os.Args[1]]()
	log.Info("stopped")
}

func database(host string) *sql.DB {
	dsn := fmt.Sprintf("host=%s user=grain password=%s sslmode=disable connect_timeout=3", host, os.Getenv("DB_PASSWORD"))
	db, err := sql.Open("postgres", dsn)
	if err != nil {
		log.WithError(err).Fatal("open database")
	}
	db.SetMaxOpenConns(8)
	db.SetConnMaxLifetime(15 * time.Second)
	return db
}

// rest waits, and says whether the service is still to run.
func rest(d time.Duration) bool {
	select {
	case <-running.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// serve answers each request with the status and body that handle returns.
func serve(handle func(*http.Request) (int, string, error)) {
	server := &http.Server{Addr: ":8080", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(r.Context(), 4*time.Second)
		defer cancel()
		status, body, err := handle(r.WithContext(ctx))
		entry := log.WithFields(log.Fields{"method": r.Method, "path": r.URL.Path, "status": status,
			"duration_ms": time.Since(began).Milliseconds(), "request_id": r.Header.Get("X-Request-Id")})
		if err != nil {
			entry.WithError(err).Error("request failed")
		} else {
			entry.Info("request")
		}
		w.WriteHeader(status)
		fmt.Fprint(w, body)
	})}
	go func() {
		if err := server.ListenAndServe(); err != http.ErrServerClosed {
			log.WithError(err).Fatal("listen")
		}
	}()
	<-running.Done()
	log.Info("shutting down")
	server.Shutdown(context.Background())
}
