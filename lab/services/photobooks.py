"""Lays out photo books with huey consumers; started as a program it is the shop that orders them, and logs how each went."""
import logging
import os
import random
import sys
import time

from huey import RedisHuey, crontab
from huey.exceptions import TaskException
from redis import RedisError

PATIENCE_SECONDS = 15
huey = RedisHuey("photobooks", url=os.environ["REDIS_URL"])


@huey.task(retries=2, retry_delay=3)
def lay_out(order, pages):
    time.sleep(pages / 40)
    return f"book-{order}.pdf"


@huey.periodic_task(crontab(minute="*"))
def clear_previews():
    time.sleep(0.2)


def follow(log, orders):
    for order, (result, began) in list(orders.items()):
        waited = time.monotonic() - began
        try:
            if result.get():
                log.info("book %d is ready after %.1f s", order, waited)
            elif waited > PATIENCE_SECONDS:
                log.error("no result for book %d after %.0f s (task %s)", order, waited, result.id)
            else:
                continue
        except TaskException as error:
            log.error("book %d failed (task %s): %s", order, result.id, error)
        del orders[order]


def run_shop(log, first=7001, count=900):
    from photobooks import lay_out as task  # under the name by which the consumers know it

    orders = {}
    for order in range(first, first + count + 30):
        try:
            if order < first + count:
                orders[order] = (task(order, random.randrange(24, 72, 4)), time.monotonic())
            follow(log, orders)
        except RedisError as error:
            log.error("could not order book %d: %s: %s", order, type(error).__name__, error)
        time.sleep(random.uniform(0.6, 1.1))


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    run_shop(logging.getLogger("shop"), *map(int, sys.argv[1:]))
