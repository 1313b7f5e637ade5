"""The tariff: rates, restrictions and measures of a commodity code, from a database behind a small pool."""
import json
import logging
import queue
import random
import sqlite3
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

POOL_SIZE = 4
QUERY_SECONDS = {"/rates": 0.9, "/restrictions": 0.03, "/measures": 0.05}

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s [%(name)s] %(message)s")
log = logging.getLogger("tariff.http")
db_log = logging.getLogger("tariff.db")
pool = queue.Queue()
waiting = set()


def look_up(path, code):
    settings = json.loads(Path("/srv/settings.json").read_text())
    waiting.add(threading.get_ident())
    try:
        connection = pool.get(timeout=4)
    finally:
        waiting.discard(threading.get_ident())
    time.sleep((QUERY_SECONDS[path] + settings.get("querySeconds", 0)) * random.uniform(0.8, 1.2))
    (rate,) = connection.execute("select 2 + ? % 11", (int(code),)).fetchone()
    if random.random() >= settings.get("unreturned", 0):
        pool.put(connection)
    time.sleep(settings.get("answerSeconds", 0) * random.uniform(0.7, 1.3))
    return {"hsCode": code, "ratePct": rate}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        began = time.monotonic()
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            status, answer = 200, look_up(self.path, body["hsCode"])
        except queue.Empty:
            db_log.error("No connection became free within 4s (size=%d, waiting=%d)", POOL_SIZE, len(waiting))
            status, answer = 503, {"error": "service unavailable"}
        try:
            self.send_response_only(status)
            self.end_headers()
            self.wfile.write(json.dumps(answer).encode())
        except OSError:
            status = 499
        log.info('%s "POST %s" %d %dms hs=%s req=%s', self.client_address[0], self.path, status,
                 (time.monotonic() - began) * 1000, body["hsCode"], body["reqId"])


for _ in range(POOL_SIZE):
    pool.put(sqlite3.connect(":memory:", check_same_thread=False))
ThreadingHTTPServer.request_queue_size = 256
threading.Thread(target=ThreadingHTTPServer(("", 8080), Handler).serve_forever, daemon=True).start()
log.info("Serving on port 8080")
while True:
    time.sleep(5)
    db_log.info("Pool status: size=%d in_use=%d waiting=%d", POOL_SIZE, POOL_SIZE - pool.qsize(), len(waiting))
