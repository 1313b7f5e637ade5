"""Books the stream of postings on the guests' statements."""
import logging
import random
import signal
import threading
import time
from contextlib import suppress

import redis
from common import report, setting, store

log = logging.getLogger('journal')
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def book(entry, event):
    band, cents, rev, balance = (int(event[key]) for key in ('band', 'cents', 'rev', 'balance'))
    carried = int(store.getset(f'statement:{band}', balance) or 50000)
    log.info('booked entry=%s txn=%s source=%s band=%d rev=%d cents=%d', entry, event['txn'], event['source'], band, rev, cents)
    if carried + cents != balance:
        log.warning('statement of band %d does not add up at rev %d: computed %d, wallet reports %d',
                    band, rev, carried + cents, balance)


def take(position):
    streams = store.xreadgroup('journal', 'journal', {'postings': position}, count=1, block=500)
    return streams[0][1] if streams else []


def figures():
    group = store.xinfo_groups('postings')[0]
    return f"read_total={group['entries-read'] or 0} pending={group['pending']} lag={group['lag']}"


with suppress(redis.ResponseError):
    store.xgroup_create('postings', 'journal', '0', mkstream=True)
log.info('consuming stream postings as group journal')
report(log, figures)
while not stopping.is_set():
    try:
        for entry, event in take('0') or take('>'):
            book(entry, event)
            if random.random() >= setting('unacked', 0):
                store.xack('postings', 'journal', entry)
    except redis.RedisError as error:
        log.error('stream read failed: %s', error)
        time.sleep(1)
    except ValueError:
        log.exception('could not book entry %s', entry)
        time.sleep(2)
log.info('SIGTERM received, consumer stopped')
