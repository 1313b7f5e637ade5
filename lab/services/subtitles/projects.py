"""A shard of projects: takes orders, keeps budgets, bills the deliveries that the orchestrator announces."""
import json
import random
import threading
import time
from collections import defaultdict

import redis
from common import HOST, HttpError, call, every, logfmt as log, ms_since, rss_mb, serve, setting, spawn

POOL_SIZE = 5
store = redis.Redis('redis')
pool, writer = threading.Semaphore(POOL_SIZE), threading.Lock()
projects = defaultdict(lambda: {'version': 1, 'budget': 1000})
billed = defaultdict(int)
in_use, waiting, durations = [], [], []


def estimate(body):
    attempts = setting('attempts', 2)
    for attempt in range(1, attempts + 1):
        try:
            return call('rates', '/estimate', body, setting('timeout_s', 3.5))
        except HttpError as error:
            log('warn', 'estimate failed', rid=body['rid'], attempt=attempt, max_attempts=attempts, err=str(error))
            time.sleep(setting('backoff_s', 0.4))
    raise HttpError(502, 'no estimate from rates')


def order(body):
    task = {**body, **estimate(body), 'id': f'sub-{4000 + store.incr("task-id")}'}
    store.rpush('orders', json.dumps(task))
    return {'task': task['id']}


def read(body):
    time.sleep(random.uniform(0.003, 0.015))
    return projects[body['project']]


def topup(body):
    name = body['project']
    before = projects[name]
    with writer:
        if setting('read_under_lock', True):
            before = projects[name]
        time.sleep(random.uniform(0.055, 0.085))
        after = projects[name] = {'version': before['version'] + 1, 'budget': before['budget'] + body['amount']}
    if setting('invalidate', True):
        store.delete(f'project:{name}')
    return {'amount': body['amount'], **after}


def with_connection(operation, body):
    waiting.append(1)
    acquired = pool.acquire(timeout=2)
    waiting.pop()
    if not acquired:
        raise HttpError(503, 'timed out after 2000ms waiting for a store connection')
    in_use.append(1)
    try:
        return {'order': order, 'read': read, 'topup': topup}[operation](body)
    finally:
        spawn(release, operation)


def release(operation):
    while operation == setting('keep_connection_of'):
        time.sleep(0.5)
    in_use.pop()
    pool.release()


def handle(operation, body):
    start = time.monotonic()
    fields = {'op': operation, 'rid': body['rid'], 'project': body['project']}
    try:
        answer = with_connection(operation, body)
        log('info', 'handled', **fields, **answer, took=f'{ms_since(start)}ms')
        return answer
    except HttpError as error:
        log('error', 'request failed', **fields, status=error.status, err=str(error), took=f'{ms_since(start)}ms')
        raise
    finally:
        durations.append(ms_since(start))


def bill():
    event = json.loads(store.blpop(f'deliveries:{HOST}')[1])
    billed[event['project']] += event['cents']
    log('info', 'delivery billed', **event, invoice_cents=billed[event['project']])


def stats():
    log('info', 'stats', requests=len(durations), max_ms=max(durations, default=0), pool_in_use=len(in_use),
        pool_size=POOL_SIZE, pool_waiting=len(waiting), rss_mb=rss_mb())
    durations.clear()


every(0, bill)
every(5, stats)
serve(handle, lambda message: log('info', message))
