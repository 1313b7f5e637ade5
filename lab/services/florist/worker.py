"""Takes the florist's orders from a queue in Redis, makes their cards and books a courier.

An order is leased while it is worked on; any worker puts back those whose lease ran out.
On SIGTERM it finishes the order in hand and says goodbye.
"""
import json
import logging
import os
import random
import signal
import time
import urllib.request

from resp import Redis, RedisError

logging.basicConfig(level=logging.INFO, format="[%(asctime)s: %(levelname)s/MainProcess] %(message)s")
log = logging.getLogger()
LEASE_SECONDS = 12
redis = Redis("redis", timeout=4)
stopping = False


def stop(*_):
    global stopping
    stopping = True
    log.info("Got SIGTERM, finishing current job")


def book_courier(order):
    """True when it is booked; tries three times."""
    for attempt in (1, 2, 3):
        try:
            urllib.request.urlopen("http://delivery-api:3000/bookings/" + order, b"", timeout=3).close()
            return True
        except OSError as error:
            log.warning("Courier booking for %s failed (attempt %d/3): %s", order, attempt, error)
            time.sleep(attempt)
    return False


def work(text):
    job, began = json.loads(text), time.time()
    redis.call("ZADD", "leases", began + LEASE_SECONDS, text)
    log.info("Job prepare_order[%s] received, queued for %.2fs", job["id"], began - job["at"] / 1000)
    time.sleep(random.uniform(0.9, 1.7))
    if book_courier(job["id"]):
        log.info("Job prepare_order[%s] succeeded in %.3fs", job["id"], time.time() - began)
    else:
        log.error("Job prepare_order[%s] failed, will be retried", job["id"])
        redis.call("LPUSH", "orders", text)
    redis.call("ZREM", "leases", text)


def requeue_expired():
    for text in redis.call("ZRANGEBYSCORE", "leases", 0, time.time()):
        if redis.call("ZREM", "leases", text):
            redis.call("RPUSH", "orders", text)
            log.warning("Lease of job prepare_order[%s] expired, requeued", json.loads(text)["id"])


signal.signal(signal.SIGTERM, stop)
log.info("order-worker %s ready, consuming from redis://redis:6379/0 queue=orders", os.environ["VERSION"])
while not stopping:
    try:
        requeue_expired()
        taken = redis.call("BRPOP", "orders", 2)
        if taken:
            work(taken[1])
    except RedisError as error:
        log.error("Queue unavailable: %s. Trying again in 2 seconds", error)
        time.sleep(2)
log.info("Worker stopped")
