// The five services of the boat hire.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"sync/atomic"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/jinzhu/gorm"
	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
)

type Tariff struct {
	Pence int `json:"pence"`
}

func gateway() {
	var upstreams atomic.Value
	upstreams.Store([]string{})
	transport := &http.Transport{
		DialContext:           (&net.Dialer{Timeout: 3 * time.Second}).DialContext,
		ResponseHeaderTimeout: 8 * time.Second,
	}
	router := gin.Default()
	router.Any("/api/*rest", func(c *gin.Context) {
		known := upstreams.Load().([]string)
		if len(known) == 0 {
			failed(c, 503, "rentals", fmt.Errorf("no instances available"))
			return
		}
		proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: known[rand.Intn(len(known))]})
		proxy.Transport = transport
		proxy.ServeHTTP(c.Writer, c.Request)
	})
	serve(router, func() {
		for again := true; again; again = wait(time.Second) {
			ctx, cancel := within(3)
			answer, err := coordinator.Get(ctx, "/services/rentals/", clientv3.WithPrefix())
			cancel()
			if err != nil {
				log.Printf("refresh upstreams: %v", err)
				continue
			}
			found := []string{}
			for _, entry := range answer.Kvs {
				found = append(found, string(entry.Value))
			}
			if fmt.Sprint(upstreams.Swap(found)) != fmt.Sprint(found) {
				log.Printf("upstreams of rentals: %v", found)
			}
		}
	})
}

func priceOf(kind string) (tariff Tariff, err error) {
	answer, err := web.Get(os.Getenv("TARIFFS_URL") + "/tariffs/" + kind)
	if err != nil {
		return
	}
	defer answer.Body.Close()
	if answer.StatusCode != 200 {
		return tariff, fmt.Errorf("GET %s: %s", answer.Request.URL, answer.Status)
	}
	err = json.NewDecoder(answer.Body).Decode(&tariff)
	return
}

func reserve(boat int) (bool, error) {
	ctx, cancel := within(3)
	defer cancel()
	lease, err := coordinator.Grant(ctx, 5)
	if err != nil {
		return false, err
	}
	key := fmt.Sprintf("/reserved/%d", boat)
	answer, err := coordinator.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(key), "=", 0)).
		Then(clientv3.OpPut(key, me, clientv3.WithLease(lease.ID))).Commit()
	return err == nil && answer.Succeeded, err
}

func rentals() {
	db := database()
	router := gin.Default()
	router.GET("/api/rentals/:id", func(c *gin.Context) {
		var rental Rental
		if err := db.First(&rental, "id = ?", c.Param("id")).Error; gorm.IsRecordNotFoundError(err) {
			c.Status(404)
		} else if err != nil {
			failed(c, 500, "load rental", err)
		} else {
			c.JSON(200, rental)
		}
	})
	router.POST("/api/rentals", func(c *gin.Context) {
		var wish struct {
			Boat int    `binding:"required"`
			Kind string `binding:"oneof=rowing pedalo canoe"`
		}
		if c.BindJSON(&wish) != nil {
			return
		}
		tariff, err := priceOf(wish.Kind)
		if err != nil {
			failed(c, 502, "get tariff", err)
			return
		}
		rental := Rental{Boat: wish.Boat, Kind: wish.Kind, Pence: tariff.Pence, State: "open"}
		if free, err := reserve(wish.Boat); err != nil {
			failed(c, 503, "reserve boat", err)
		} else if !free {
			c.Status(409)
		} else if err := db.Create(&rental).Error; err != nil {
			failed(c, 500, "save rental", err)
		} else {
			c.JSON(201, rental)
		}
	})
	serve(router, func() { register("rentals") })
}

func tariffs() {
	router := gin.Default()
	router.GET("/tariffs/:kind", func(c *gin.Context) {
		ctx, cancel := within(2)
		defer cancel()
		answer, err := coordinator.Get(ctx, "/tariffs/"+c.Param("kind"))
		var tariff Tariff
		if err == nil {
			err = json.Unmarshal(answer.Kvs[0].Value, &tariff)
		}
		if err != nil {
			failed(c, 500, "read tariff", err)
			return
		}
		c.JSON(200, tariff)
	})
	serve(router, func() { register("tariffs") })
}

func biller() {
	every, err := time.ParseDuration(os.Getenv("BILL_EVERY"))
	if err != nil {
		log.Fatalf("BILL_EVERY: %v", err)
	}
	db := database()
	for again := true; again; again = wait(time.Second) {
		session, err := concurrency.NewSession(coordinator, concurrency.WithTTL(10))
		if err != nil {
			log.Printf("create session: %v", err)
			continue
		}
		log.Print("campaigning for /elections/biller")
		if err := concurrency.NewElection(session, "/elections/biller").Campaign(running, me); err == nil {
			log.Print("acquired /elections/biller")
			billWhile(session, db, every)
		} else if running.Err() == nil {
			log.Printf("campaign: %v", err)
		}
		session.Close()
	}
}

func billWhile(session *concurrency.Session, db *gorm.DB, every time.Duration) {
	for wait(every) {
		select {
		case <-session.Done():
			log.Print("session expired, billing suspended")
			return
		default:
		}
		var open []Rental
		if err := db.Where("state = 'open'").Order("id").Limit(50).Find(&open).Error; err != nil {
			log.Printf("list open rentals: %v", err)
			continue
		}
		for _, rental := range open {
			answer, err := web.Post("http://payments:8080/charges", "application/json", nil)
			if err != nil {
				log.Printf("charge rental %d: %v", rental.ID, err)
				break
			}
			answer.Body.Close()
			state := "paid"
			if answer.StatusCode != 200 {
				state = "unpaid"
				log.Printf("charge rental %d: %s", rental.ID, answer.Status)
			}
			if err := db.Model(&rental).Update("state", state).Error; err != nil {
				log.Printf("mark rental %d %s: %v", rental.ID, state, err)
				break
			}
		}
		log.Printf("billing round done, rentals=%d", len(open))
	}
}

func tracker() {
	for round := 1; wait(time.Second); round++ {
		boat := rand.Intn(400) + 1
		ctx, cancel := within(3)
		_, err := coordinator.Put(ctx, fmt.Sprintf("/positions/%d", boat), fmt.Sprint(54.3+rand.Float64()/10))
		cancel()
		if err != nil {
			log.Printf("store position of boat %d: %v", boat, err)
		} else if round%5 == 0 {
			log.Printf("positions received: %d", round)
		}
	}
}
