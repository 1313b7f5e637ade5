"""A member of a consumer group. What fails stays pending, is claimed again later, and is given up in the end."""
import json
import logging
import signal
import socket
import threading
import time

import redis
from common import SERVICE, VERSION, broker

log = logging.getLogger("streams.worker")
NAME = socket.gethostname()
CLAIM_AFTER_MS = 8000
MAX_DELIVERIES = 3


class Worker:
    def __init__(self, stream, handler, batch=1, report=False):
        self.stream, self.handler, self.batch = stream, handler, batch
        self.done = self.failed = 0
        self.running = True
        signal.signal(signal.SIGTERM, self.stop)
        if report:
            threading.Thread(target=self.report, daemon=True).start()

    def stop(self, *_):
        self.running = False

    def run(self):
        try:
            broker.xgroup_create(self.stream, SERVICE, "0", mkstream=True)
        except redis.ResponseError as error:
            if "BUSYGROUP" not in str(error):
                raise
        log.info("Worker %s (v%s) joined group %s on %s", NAME, VERSION, SERVICE, self.stream)
        next_claim = 0
        while self.running:
            try:
                if time.monotonic() > next_claim:
                    self.claim()
                    next_claim = time.monotonic() + 2
                for _, entries in broker.xreadgroup(SERVICE, NAME, {self.stream: ">"}, self.batch, 1000):
                    for entry in entries:
                        self.process(*entry)
            except redis.RedisError as error:
                log.error("Redis call failed (%s: %s), sleeping 2s", type(error).__name__, error)
                time.sleep(2)
        log.info("Worker %s stopped on SIGTERM", NAME)

    def claim(self):
        waiting = broker.xpending_range(self.stream, SERVICE, min="-", max="+", count=20, idle=CLAIM_AFTER_MS)
        for pending in waiting:
            ids, times = [pending["message_id"]], pending["times_delivered"]
            if not self.running:
                return
            for entry_id, fields in broker.xclaim(self.stream, SERVICE, NAME, CLAIM_AFTER_MS, ids):
                if times >= MAX_DELIVERIES:
                    broker.xadd(f"{self.stream}:dead", fields)
                    broker.xack(self.stream, SERVICE, entry_id)
                    log.error("Giving up on %s after %d deliveries, moved to %s:dead", entry_id, times, self.stream)
                    continue
                log.warning(
                    "Claimed %s from %s (idle %d ms, delivery %d)",
                    entry_id, pending["consumer"], pending["time_since_delivered"], times + 1,
                )
                self.process(entry_id, fields)

    def process(self, entry_id, fields):
        try:
            self.handler(json.loads(fields["body"]))
        except Exception:
            self.failed += 1
            log.exception("Error handling entry %s of %s", entry_id, self.stream)
        else:
            broker.xack(self.stream, SERVICE, entry_id)
            self.done += 1

    def report(self):
        while True:
            time.sleep(10)
            try:
                group = next(one for one in broker.xinfo_groups(self.stream) if one["name"] == SERVICE)
            except redis.RedisError as error:
                log.warning("Could not read group info: %s", error)
                continue
            log.info(
                "%s: done=%d failed=%d pending=%s lag=%s",
                self.stream, self.done, self.failed, group["pending"], group["lag"],
            )
            self.done = self.failed = 0
