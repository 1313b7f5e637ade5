"""A shard of the wristbands' balances, kept in Redis; each posting is published to a stream."""
import json
import logging
import queue
import random
import socket
import threading
import time
from collections import Counter, defaultdict
from contextlib import contextmanager, nullcontext, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis
from common import report, setting, store

log = logging.getLogger('wallet')
log.info('starting wallet 3.8.1 as %s', socket.gethostname())
SIZE = int(setting('pool', 6))
pool, leaked, locks, counts = queue.Queue(), [], {}, Counter()
rows = defaultdict(threading.Lock)
for _ in range(SIZE):
    pool.put(store.client())


@contextmanager
def connection():
    try:
        db = pool.get(timeout=1.2)
    except queue.Empty:
        raise redis.ConnectionError('No connection available.') from None
    try:
        yield db
    finally:
        (leaked.append if random.random() < setting('leak', 0) else pool.put)(db)


def read(db, band):
    row = db.hgetall(f'band:{band}')
    time.sleep(random.uniform(0.7, 1.3) * setting('work', 0.06))
    return {'band': band, 'balance': int(row.get('balance', 50000)), 'rev': int(row.get('rev', 0))}


def balance(band, **_):
    if random.random() < 0.006:
        time.sleep(1.7)
    with connection() as db:
        return 200, read(db, band)


def post(id, band, cents, **_):
    with nullcontext() if setting('unguarded') else rows[band], connection() as db:
        row = read(db, band)
        if db.sismember(f'posted:{band}', id):
            return 200, row
        row.update(balance=row['balance'] + cents, rev=row['rev'] + 1)
        db.pipeline().hset(f'band:{band}', mapping=row).sadd(f'posted:{band}', id).execute()
        log.info('posted txn=%s band=%s cents=%d balance=%d rev=%d', id, band, cents, row['balance'], row['rev'])
        event = {'txn': id, 'cents': cents, 'source': socket.gethostname(), **row}
        if setting('linger'):
            threading.Timer(random.uniform(0, setting('linger')), store.xadd, ['postings', event]).start()
        elif random.random() >= setting('drop', 0):
            db.xadd('postings', event)
        return 200, row


def lock(id, band, caller, **_):
    for tick in range(900):
        owner, at, taken = locks.setdefault(band, (id, caller, time.monotonic()))
        if owner == id:
            return 200, {}
        if time.monotonic() - taken > 25:
            unlock(owner, band)
        elif tick % 200 == 100:
            log.warning('txn %s (%s) still waiting for band %s, locked by txn %s (%s)', id, caller, band, owner, at)
        time.sleep(0.02)
    return 503, {'error': 'band could not be locked in time'}


def unlock(id, band, **_):
    if locks.get(band, [None])[0] == id:
        locks.pop(band, None)
    return 200, {}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        start = time.monotonic()
        ask = json.loads(self.rfile.read(int(self.headers['content-length'])))
        route = {'/balance': balance, '/post': post, '/lock': lock, '/unlock': unlock}[self.path]
        counts.update(['requests', 'active'])
        try:
            status, body = route(**ask) if ask['band'] < 9000 else (404, {'error': 'unknown band'})
        except redis.RedisError as error:
            log.error('request %s failed: redis.%s: %s', ask['id'], type(error).__name__, error)
            status, body = 503, {'error': 'storage error'}
        counts['active'] -= 1
        log.info('%s "POST %s" %d %dms band=%s request_id=%s', ask['caller'], self.path, status,
                 (time.monotonic() - start) * 1000, ask['band'], ask['id'])
        with suppress(OSError):
            self.send_response_only(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())


report(log, lambda: f"requests={counts.pop('requests', 0)} active={counts['active']} "
                    f'pool_in_use={SIZE - pool.qsize()} pool_size={SIZE}')
ThreadingHTTPServer.request_queue_size = 128
server = ThreadingHTTPServer(('', 8080), Handler)
log.info('listening on port 8080')
server.serve_forever()
