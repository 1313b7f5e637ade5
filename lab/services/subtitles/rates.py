"""Works out the rate card of a language and the price of an order, two at a time."""
import logging
import random
import threading
import time

from common import every, ms_since, rss_mb, serve, setting

logging.basicConfig(level='INFO', format='[%(asctime)s] %(levelname)s in %(module)s: %(message)s')
slots = threading.Semaphore(2)
active, durations = [], []


def handle(operation, body):
    start = time.monotonic()
    active.append(start)
    with slots:
        waited = ms_since(start)
        time.sleep(setting('compute_s', 0.3 if operation == 'card' else 0.13) * random.uniform(0.8, 1.2))
    time.sleep(setting('lookup_s', 0) * random.uniform(0.7, 1.3))
    active.remove(start)
    durations.append(ms_since(start))
    logging.info('POST /%s %s 200 in %d ms (queued %d ms) [%s]',
                 operation, body['lang'], ms_since(start), waited, body['rid'])
    return {'cents': 180 * body.get('minutes', 1)}


def stats():
    logging.info('last 5s: %d requests, max %d ms, %d in flight, rss %d MB',
                 len(durations), max(durations, default=0), len(active), rss_mb())
    durations.clear()


every(5, stats)
serve(handle, logging.info)
