"""Asks for invoices: a few a second, or as many at once as the argument says."""
import logging
import random
import sys
import time

from tubes import Queue, setting

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s [%(name)s] %(message)s")
log = logging.getLogger("billing")


def submit(queue, number):
    job = {"invoice": f"INV-{number}", "pages": random.randint(1, 6), "created": time.time()}
    return queue.put("render", job, setting("ttr", 20))


def import_batch(count):
    log.info("Importing subscriptions.csv (%d rows)", count)
    queue = Queue()
    for row in range(count):
        submit(queue, 90000 + row)
    log.info("Import finished, %d invoices queued", count)


def serve():
    log.info("Billing 3.2 started")
    queue = None
    for number in range(41200, 50000):
        time.sleep(random.uniform(0.3, 1.7) / setting("rate", 2.5))
        try:
            queue = queue or Queue()
            job = submit(queue, number)
            log.info("Queued INV-%d for customer %d as job %d", number, random.randint(100, 999), job)
        except OSError as error:
            log.error("Could not queue INV-%d: %s", number, error)
            queue = None


if len(sys.argv) > 1:
    import_batch(int(sys.argv[1]))
else:
    serve()
