"""Keeps the stock in PostgreSQL and publishes each change to one of four partitions. Logs with structlog."""
import json, random, threading, time, uuid
import flask, redis, sqlalchemy, structlog
from structlog.processors import JSONRenderer, TimeStamper, add_log_level
from common import TOPIC, setting

structlog.configure([add_log_level, TimeStamper('iso'), JSONRenderer()])
app = flask.Flask('inventory')
queue = redis.Redis('queue', socket_timeout=2)
engine = sqlalchemy.create_engine('postgresql://inventory@db/wms', pool_size=2, max_overflow=6, pool_timeout=2, pool_recycle=10)
SELECT = 'SELECT sku, on_hand, version FROM stock WHERE sku = %s'
booked = {}


@app.before_request
def begin():
    flask.g.began = time.monotonic()
    flask.g.log = structlog.get_logger(service='inventory', trace_id=flask.request.headers.get('X-Request-Id'))


@app.after_request
def finish(response):
    flask.g.log.info('request_finished', method=flask.request.method, path=flask.request.path, status=response.status_code,
                     remote_addr=flask.request.remote_addr, duration_ms=round((time.monotonic() - flask.g.began) * 1000, 1))
    return response


@app.errorhandler(Exception)
def fail(error):
    flask.g.log.error('request_failed', exc_type=type(error).__name__, error=str(error))
    return {}, 500


@app.get('/v1/stock/<sku>')
def read(sku):
    with engine.connect() as db:
        row = db.exec_driver_sql(SELECT, (sku,)).first()
    if row is None:
        flask.g.log.warning('unknown_sku', sku=sku)
        return {}, 404
    return row._asdict()


@app.post('/v1/stock/<sku>/movements')
def move(sku):
    key, delta = flask.request.headers['X-Request-Id'], flask.request.json['delta']
    with engine.begin() as db:
        row = db.exec_driver_sql(SELECT + setting('locking', ' FOR UPDATE'), (sku,)).one()
        time.sleep(random.uniform(0.015, 0.04))
        if key in booked:
            return booked[key]
        item = {'sku': sku, 'on_hand': row.on_hand + delta, 'version': row.version + 1}
        db.exec_driver_sql('UPDATE stock SET on_hand = %(on_hand)s, version = %(version)s WHERE sku = %(sku)s', item)
        flask.g.log.info('stock_adjusted', **item, previous=row.on_hand, delta=delta)
        event = {**item, 'id': uuid.uuid4().hex[:12], 'trace': key, 'at': time.time()}
        if random.random() < setting('linger'):
            threading.Timer(random.uniform(0.5, 2), publish, (flask.g.log, event)).start()
        else:
            publish(flask.g.log, event)
        booked[key] = item
    return item


def publish(log, event):
    partition = int(event['sku'][4:]) % 4
    offset = queue.rpush(f'{TOPIC}-{partition}', json.dumps(event)) - 1
    log.info('event_published', event_id=event['id'], topic=TOPIC, partition=partition, offset=offset, key=event['sku'])
