"""The florist's catalogue: bouquets, their prices and stock. It keeps no state and just ends on SIGTERM.

FLAW makes it a bad release: `setting` needs a variable that nobody set, `field` reads a field that no bouquet has.
"""
import json
import logging
import os
import random
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from resp import Redis, RedisError

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s [%(name)s] %(message)s")
log, access = logging.getLogger("catalog"), logging.getLogger("catalog.access")
FLAW = os.environ.get("FLAW")
BOUQUETS = {n: {"id": n, "cents": 1500 + 150 * n} for n in range(1, 41)}
redis = Redis("redis")
sold = {}


def describe(number):
    bouquet = BOUQUETS[number]
    tax = bouquet["vat_rate"] if FLAW == "field" else 0.07
    return {"id": number, "price": round(bouquet["cents"] * (1 + tax)), "left": 500 - sold.get(number, 0)}


def refresh_stock():
    while True:
        try:
            pairs = redis.call("HGETALL", "sold")
            sold.update(zip(map(int, pairs[::2]), map(int, pairs[1::2])))
        except RedisError as error:
            log.warning("Stock refresh failed, serving cached counts: %s", error)
        time.sleep(8)


class Handler(BaseHTTPRequestHandler):
    def answer(self):
        began = time.monotonic()
        try:
            status, body = self.route()
        except RedisError as error:
            log.error("Could not reserve stock: %s", error)
            status, body = 503, {"error": "stock unavailable"}
        except Exception:
            log.exception("Unhandled exception on %s %s", self.command, self.path)
            status, body = 500, {"error": "internal error"}
        try:
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())
        except OSError as error:
            log.warning("Client %s went away before the response was sent: %s", self.client_address[0], error)
        took = (time.monotonic() - began) * 1000
        access.info('%s "%s %s" %d %.1fms rid=%s', self.client_address[0], self.command, self.path, status, took,
                    self.headers.get("x-request-id", "-"))

    do_GET = do_POST = answer

    def route(self):
        number = int(self.path.split("/")[3])
        if number not in BOUQUETS:
            return 404, {"error": "no such bouquet"}
        time.sleep(random.uniform(0.004, 0.025))
        if self.command == "POST":
            return 201, {"reservation": redis.call("HINCRBY", "sold", number, 1)}
        return 200, describe(number)

    def log_message(self, *_):
        pass


log.info("Starting catalog-api %s", os.environ["VERSION"])
if FLAW == "setting":
    images = os.environ["IMAGE_BASE_URL"]
log.info("Loaded %d bouquets", len(BOUQUETS))
threading.Thread(target=refresh_stock, daemon=True).start()
ThreadingHTTPServer.request_queue_size = 128
server = ThreadingHTTPServer(("0.0.0.0", 8000), Handler)
log.info("Serving on http://0.0.0.0:8000")
server.serve_forever()
