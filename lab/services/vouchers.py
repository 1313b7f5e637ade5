"""A shop's service that issues gift vouchers and keeps them in Redis.

python3 vouchers.py REDIS PEER...
GET /issue makes a voucher; every third is shown to a peer (GET /check/CODE). The rates are read every two seconds.
Ends by itself after twenty minutes.
"""
import http.client
import http.server
import json
import logging
import pathlib
import random
import signal
import sys
import threading
import time
import uuid

import redis

logging.basicConfig(level=logging.INFO, format='%(levelname)s [%(name)s] %(message)s')
log = logging.getLogger('vouchers')
database, *peers = sys.argv[1:]
store = redis.Redis(database, socket_timeout=2)


def read_rates():
    return json.loads(pathlib.Path('/etc/vouchers/rates.json').read_text())


def countersign(code):
    peer = random.choice(peers)
    try:
        connection = http.client.HTTPConnection(peer, 8080, timeout=3)
        connection.request('GET', f'/check/{code}')
        connection.getresponse().read()
    except OSError as error:
        log.warning('voucher %s not countersigned by %s:8080: %s', code, peer, error)


def issue():
    code = uuid.uuid4().hex[:8]
    store.set(code, 25 * rates['EUR'], ex=600)
    if random.random() < 1 / 3:
        countersign(code)
    return 201


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        began = time.monotonic()
        try:
            status = issue() if self.path == '/issue' else 200 if store.exists(self.path[7:]) else 404
        except redis.RedisError as error:
            log.error('%s failed: %s: %s', self.path, type(error).__name__, error)
            status = 503
        self.send_response_only(status)
        self.end_headers()
        log.info('GET %s %d %dms', self.path, status, (time.monotonic() - began) * 1000)


def leave(*_):
    log.info('got SIGTERM, bye')
    sys.exit()


signal.signal(signal.SIGTERM, leave)
log.info('vouchers 2.7.1, store %s:6379', database)
rates = read_rates()
threading.Thread(target=http.server.ThreadingHTTPServer(('', 8080), Handler).serve_forever, daemon=True).start()
log.info('listening on port 8080')
for _ in range(600):
    time.sleep(2)
    rates = read_rates()
