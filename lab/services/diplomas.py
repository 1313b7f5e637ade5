"""Renders diplomas with RQ workers; started as a program it is the registry that orders them, and logs how each went."""
import logging
import os
import random
import sys
import time
import zlib
from datetime import date

from redis import Redis, RedisError
from rq import Queue, Retry

PAGE_BYTES = 2480 * 3508 * 3
LATE_SECONDS = 20


def render(student, awarded):
    day = date.fromisoformat(awarded)
    page = bytearray(PAGE_BYTES)
    page[:40] = f"{student} {day:%d %B %Y}".ljust(40).encode()
    time.sleep(random.uniform(0.7, 1.3))
    return f"diploma-{student}-{zlib.crc32(page[:40]):08x}.pdf"


def order(queue, student, awarded, tries=3):
    retry = Retry(max=tries, interval=2)
    return queue.enqueue("diplomas.render", student, awarded, job_timeout=15, retry=retry)


def follow(log, orders):
    for student, (job, began, reminded) in list(orders.items()):
        status, waited = job.get_status().value, time.monotonic() - began
        if status == "finished":
            log.info("diploma of student %d is ready after %.1f s", student, waited)
            del orders[student]
        elif status == "failed":
            reason = job.latest_result().exc_string.strip().splitlines()[-1]
            log.error("diploma of student %d failed (job %s): %s", student, job.id, reason)
            del orders[student]
        elif waited > LATE_SECONDS and not reminded:
            log.warning("diploma of student %d is still %s after %.0f s (job %s)", student, status, waited, job.id)
            orders[student] = (job, began, True)


def run_registry(log, queue):
    orders = {}
    for student in range(41001, 42000):
        try:
            orders[student] = (order(queue, student, date.today().isoformat()), time.monotonic(), False)
            follow(log, orders)
        except RedisError as error:
            log.error("could not order the diploma of student %d: %s: %s", student, type(error).__name__, error)
        time.sleep(random.uniform(0.5, 0.9))


def import_class(log, queue, count, awarded, tries):
    for student in range(52001, 52001 + int(count)):
        order(queue, student, awarded, int(tries))
    log.info("ordered %s diplomas from the faculty's list", count)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    diplomas = Queue("diplomas", connection=Redis.from_url(os.environ["RQ_REDIS_URL"], socket_timeout=5))
    (import_class if sys.argv[1:] else run_registry)(logging.getLogger("registry"), diplomas, *sys.argv[1:])
