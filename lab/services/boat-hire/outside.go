// Those whose logs the boat hire does not have: its visitors and its payment provider.
package main

import (
	"fmt"
	"math/rand"
	"net/http"
	"os"
	"strings"
	"time"
)

func payments() {
	rand.Seed(time.Now().UnixNano())
	http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		time.Sleep(15 * time.Millisecond)
		if rand.Intn(50) == 0 {
			w.WriteHeader(402)
		}
	}))
}

func visitors() {
	rand.Seed(time.Now().UnixNano())
	client := &http.Client{Timeout: 15 * time.Second}
	for i := 0; i < 20000; i++ {
		rate := 3.0
		text, _ := os.ReadFile("/srv/rate")
		fmt.Sscan(string(text), &rate)
		time.Sleep(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
		method, path, kind := "POST", "/api/rentals", []string{"rowing", "pedalo", "canoe"}[rand.Intn(3)]
		switch dice := rand.Intn(100); {
		case dice < 2:
			method, path = "GET", "/favicon.ico"
		case dice < 4:
			kind = "yacht"
		case dice < 30:
			method, path = "GET", fmt.Sprintf("/api/rentals/%d", rand.Intn(i/2+1)+1)
		}
		body := fmt.Sprintf(`{"boat":%d,"kind":%q}`, rand.Intn(400)+1, kind)
		request, _ := http.NewRequest(method, "http://gateway:8080"+path, strings.NewReader(body))
		go func() {
			if answer, err := client.Do(request); err == nil {
				answer.Body.Close()
			}
		}()
	}
}
