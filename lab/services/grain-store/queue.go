package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	log "github.com/sirupsen/logrus"
	"github.com/streadway/amqp"
	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
)

type delivery struct{ ID, Farm, Pence int }

func broker() (*amqp.Connection, *amqp.Channel, error) {
	conn, err := amqp.DialConfig("amqp://guest:guest@mq", amqp.Config{Heartbeat: 4 * time.Second, Dial: amqp.DefaultDial(4 * time.Second)})
	if err != nil {
		return nil, nil, fmt.Errorf("connect to broker: %w", err)
	}
	channel, err := conn.Channel()
	if err == nil {
		_, err = channel.QueueDeclare("deliveries", true, false, false, false, nil)
	}
	return conn, channel, err
}

// relay publishes new deliveries; only the elected instance does.
func relay() {
	db := database("db")
	etcd, err := clientv3.New(clientv3.Config{Endpoints: []string{"etcd-1:2379", "etcd-2:2379", "etcd-3:2379"},
		DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 3 * time.Second})
	if err != nil {
		log.WithError(err).Fatal("create etcd client")
	}
	for rest(time.Second) {
		if err := lead(etcd, db); err != nil && running.Err() == nil {
			log.WithError(err).Error("election failed")
		}
	}
}

func lead(etcd *clientv3.Client, db *sql.DB) error {
	soon, cancel := context.WithTimeout(running, 5*time.Second)
	defer cancel()
	lease, err := etcd.Grant(soon, 8)
	if err != nil {
		return fmt.Errorf("grant lease: %w", err)
	}
	session, err := concurrency.NewSession(etcd, concurrency.WithLease(lease.ID), concurrency.WithTTL(8))
	if err != nil {
		return err
	}
	defer session.Close()
	term, end := context.WithCancel(running)
	go func() { <-session.Done(); end() }()
	name, _ := os.Hostname()
	log.Info("campaigning for leadership")
	if err := concurrency.NewElection(session, "/grain/relay").Campaign(term, name); err != nil {
		return err
	}
	log.WithField("id", name).Info("became leader")
	for term.Err() == nil {
		if err := publish(term, db); err != nil && term.Err() == nil {
			log.WithError(err).Error("relay failed, retrying")
			rest(2 * time.Second)
		}
	}
	log.WithField("id", name).Info("no longer leader")
	return nil
}

func publish(term context.Context, db *sql.DB) error {
	conn, channel, err := broker()
	if err != nil {
		return err
	}
	defer func() { go conn.Close() }()
	if err := channel.Confirm(false); err != nil {
		return err
	}
	confirms := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	for term.Err() == nil {
		var d delivery
		err := db.QueryRow("select id, farm, pence from deliveries where not sent order by id limit 1").Scan(&d.ID, &d.Farm, &d.Pence)
		if err == sql.ErrNoRows {
			rest(300 * time.Millisecond)
			continue
		} else if err != nil {
			return fmt.Errorf("read outbox: %w", err)
		}
		body, _ := json.Marshal(d)
		if os.Getenv("EVENT_FORMAT") == "2" {
			body, _ = json.Marshal(map[string]any{"ID": d.ID, "Farm": fmt.Sprintf("F-%03d", d.Farm), "Pence": d.Pence})
		}
		if err := channel.Publish("", "deliveries", false, false, amqp.Publishing{Body: body, DeliveryMode: amqp.Persistent}); err != nil {
			return fmt.Errorf("publish: %w", err)
		}
		select {
		case confirm := <-confirms:
			if !confirm.Ack {
				return errors.New("publish: not confirmed")
			}
		case <-time.After(5 * time.Second):
			return errors.New("publish: timed out waiting for confirm")
		}
		if _, err := db.Exec("update deliveries set sent = true where id = $1", d.ID); err != nil {
			return fmt.Errorf("mark sent: %w", err)
		}
		log.WithField("delivery", d.ID).Info("event published")
	}
	return nil
}

// settler credits each delivery to its farm, out of the cooperative's fund.
func settler() {
	db := database("db")
	for again := true; again; again = rest(2 * time.Second) {
		if err := consume(db); err != nil {
			log.WithError(err).Error("consumer stopped, reconnecting")
		}
	}
}

func consume(db *sql.DB) error {
	conn, channel, err := broker()
	if err != nil {
		return err
	}
	defer conn.Close()
	closed := conn.NotifyClose(make(chan *amqp.Error, 1))
	channel.Qos(2, 0, false)
	messages, err := channel.Consume("deliveries", "", false, false, false, false, nil)
	if err != nil {
		return err
	}
	log.WithField("queue", "deliveries").Info("consuming")
	for {
		select {
		case <-running.Done():
			return nil
		case message, open := <-messages:
			if !open {
				return fmt.Errorf("channel closed: %v", <-closed)
			}
			var d delivery
			if err := json.Unmarshal(message.Body, &d); err != nil {
				log.WithError(err).Error("cannot decode event, rejecting")
				message.Reject(false)
			} else if _, err := db.Exec("call settle($1, $2, $3)", d.ID, d.Farm, d.Pence); err != nil {
				log.WithError(err).WithField("delivery", d.ID).Error("settlement failed")
				rest(time.Second)
				message.Reject(true)
			} else {
				log.WithFields(log.Fields{"delivery": d.ID, "farm": d.Farm, "pence": d.Pence}).Info("delivery settled")
				message.Ack(false)
			}
		}
	}
}
