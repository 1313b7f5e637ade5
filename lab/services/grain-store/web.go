package main

import (
	"database/sql"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net/http"
	"os"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	log "github.com/sirupsen/logrus"
)

func call(from *http.Request, method, host, path string, wait time.Duration) (int, string, error) {
	request, _ := http.NewRequestWithContext(from.Context(), method, "http://"+host+":8080"+path, nil)
	request.Header.Set("X-Request-Id", from.Header.Get("X-Request-Id"))
	response, err := (&http.Client{Timeout: wait}).Do(request)
	if err != nil {
		return 502, "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if response.StatusCode >= 500 {
		return 502, "", fmt.Errorf("%s returned %s", host, response.Status)
	}
	return response.StatusCode, string(body), err
}

func gateway() {
	var turn atomic.Int64
	rand.Seed(time.Now().UnixNano())
	serve(func(r *http.Request) (int, string, error) {
		r.Header.Set("X-Request-Id", fmt.Sprintf("%012x", rand.Int63n(1<<48)))
		to := func(host string) (int, string, error) {
			return call(r, r.Method, host, r.URL.RequestURI(), 3*time.Second)
		}
		if r.Method == "GET" {
			return to("statements")
		}
		n := turn.Add(1)
		status, body, err := to(fmt.Sprint("intake-", n%2+1))
		if errors.Is(err, syscall.ECONNREFUSED) {
			return to(fmt.Sprint("intake-", (n+1)%2+1))
		}
		return status, body, err
	})
}

func intake() {
	db := database("db")
	serve(func(r *http.Request) (int, string, error) {
		status, price, err := call(r, "GET", "grading", "/grades?crop="+r.FormValue("crop"), 2*time.Second)
		if status != 200 {
			return status, "", err
		}
		var id string
		err = db.QueryRowContext(r.Context(), "insert into deliveries (farm, pence) values ($1, $2) returning id", r.FormValue("farm"), price).Scan(&id)
		if err != nil {
			return 500, "", fmt.Errorf("save delivery: %w", err)
		}
		return 201, id, nil
	})
}

func grading() {
	prices := map[string]int{"wheat": 18500, "barley": 16000, "oats": 14200}
	serve(func(r *http.Request) (int, string, error) {
		if price, known := prices[r.FormValue("crop")]; known {
			return 200, strconv.Itoa(price - rand.Intn(900)), nil
		}
		return 422, "unknown crop", nil
	})
}

func statements() {
	db := database("db-replica")
	serve(func(r *http.Request) (int, string, error) {
		var balance string
		err := db.QueryRowContext(r.Context(), "select balance from deliveries d join farms f on f.id = d.farm where d.id = $1", r.FormValue("delivery")).Scan(&balance)
		if err == sql.ErrNoRows {
			log.WithField("delivery", r.FormValue("delivery")).Warn("delivery not found")
			return 404, "", nil
		} else if err != nil {
			return 500, "", fmt.Errorf("load statement: %w", err)
		}
		return 200, balance, nil
	})
}

// lorries is the load: so many deliveries a second as /srv/rate says; some drivers ask for a statement.
func lorries() {
	crops := []string{"wheat", "barley", "oats"}
	for rate := 2; rest(time.Second / time.Duration(rate)); {
		if text, _ := os.ReadFile("/srv/rate"); len(text) > 0 {
			rate, _ = strconv.Atoi(string(text))
		}
		go func() {
			crop := crops[rand.Intn(3)]
			if rand.Intn(40) == 0 {
				crop = "weat"
			}
			from, _ := http.NewRequest("GET", "/", nil)
			status, id, _ := call(from, "POST", "gateway", fmt.Sprintf("/deliveries?crop=%s&farm=%d", crop, rand.Intn(8)+1), 9*time.Second)
			if status == 201 && rand.Intn(2) == 0 && rest(time.Second) {
				call(from, "GET", "gateway", "/statements?delivery="+id, 9*time.Second)
			}
		}()
	}
}
