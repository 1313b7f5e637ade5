"""Consumes two partitions into the table of what is available, and reconciles zones. Logs as Spring Boot does."""
import json, os, random, signal, socket, sys, threading, time, traceback
from datetime import datetime
import psycopg2, redis
from common import TOPIC, setting

NAME = socket.gethostname()
PARTITIONS = [p for p in range(4) if p % 2 != int(NAME[-1]) % 2]
queue = redis.Redis('queue', socket_timeout=3, decode_responses=True)
stopping = threading.Event()
connections = []
writing = threading.Lock()


def log(level, logger, message, trace=''):
    now, thread = datetime.utcnow().isoformat(timespec='milliseconds'), threading.current_thread().name
    sys.stdout.write(f'{now}Z {level:>5} [indexer,{trace}] {os.getpid()} --- [{thread:>15}] c.n.wms.indexer.{logger:<24} : {message}\n')


def committed(partition):
    return int(queue.hget('offsets', partition) or 0)


def apply(event, where):
    began, age = time.monotonic(), time.time() - event['at']
    time.sleep(random.uniform(0.12, 0.24))
    with writing, connections[0] as db, db.cursor() as cursor:
        cursor.execute('UPDATE availability SET on_hand = %(on_hand)s, version = %(version)s WHERE sku = %(sku)s', event)
    log('INFO', 'StockListener', f"Processed event {event['id']} {where} sku={event['sku']} version={event['version']} "
        f"onHand={event['on_hand']} ageMs={age * 1000:.0f} in {(time.monotonic() - began) * 1000:.0f} ms", event['trace'])


def consume(partition):
    offset = committed(partition)
    where = f'topic={TOPIC} partition={partition} offset={offset}'
    if (record := queue.lindex(f'{TOPIC}-{partition}', offset)) is None:
        return
    try:
        event = json.loads(record)
        if time.time() - event['at'] < setting('hold'):
            return
        if random.random() >= setting('skip'):
            apply(event, where)
    except ValueError:
        log('ERROR', 'StockListener', f'Listener failed for record {where}\n{traceback.format_exc().rstrip()}')
        if not setting('deadLetters'):
            return time.sleep(1)
        queue.rpush(f'{TOPIC}.DLT', record)
        log('WARN', 'StockListener', f'Record {where} sent to {TOPIC}.DLT')
    if random.random() >= setting('forget'):
        queue.hset('offsets', partition, offset + 1)


def reconcile():
    held = []
    for zone in setting('zones', ['zone:inbound', 'zone:picking']):
        tries = 0
        while not stopping.is_set():
            if (owner := queue.set(zone, NAME, nx=True, get=True)) in (None, NAME):
                held.append(zone)
                log('INFO', 'ReconcileJob', f'Acquired lock {zone}')
                break
            time.sleep(0.1)
            if (tries := tries + 1) % 40 == 0:
                log('WARN', 'ReconcileJob', f'Still waiting for lock {zone} after {tries * 100} ms (owner={owner})')
        time.sleep(0.2)
    for zone in reversed(held):
        queue.delete(zone)
        log('INFO', 'ReconcileJob', f'Released lock {zone}')


def report():
    for partition in PARTITIONS:
        offset, end = committed(partition), queue.llen(f'{TOPIC}-{partition}')
        log('INFO', 'ConsumerMetrics', f'topic={TOPIC} partition={partition} committed={offset} endOffset={end} lag={end - offset}')
    log('INFO', 'DataSourceMetrics', f'Pool stats (connections={len(connections)})')


def connect():
    if not connections or setting('leak'):
        connections.append(psycopg2.connect('postgresql://indexer@db/wms'))


def every(seconds, name, task, *args):
    def loop():
        while not stopping.wait(seconds - time.time() % seconds):
            try:
                task(*args)
            except (redis.RedisError, psycopg2.Error) as error:
                log('ERROR', 'TaskRunner', f'Task failed: {type(error).__module__}.{type(error).__name__}: {str(error).strip()}')
                stopping.wait(1)
    threading.Thread(target=loop, name=name).start()


threading.current_thread().name = 'main'
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
log('INFO', 'Application', f'Starting indexer v3.8.1 on {NAME} with PID {os.getpid()}')
poll = int(setting('pollMs', 80)) / 1000
connect()
for number in PARTITIONS:
    every(poll, f'consumer-{number}-C-1', consume, number)
every(8, 'scheduling-1', reconcile)
every(5, 'metrics-1', report)
every(0.5, 'housekeeper', connect)
log('INFO', 'Application', f"Started, partitions assigned: [{', '.join(f'{TOPIC}-{p}' for p in PARTITIONS)}]")
stopping.wait()
log('INFO', 'Application', 'Commencing graceful shutdown')
