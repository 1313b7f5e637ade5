"""What the blood bank's services share: logging, the database, the queue, serving HTTP."""
import logging
import os
import signal
import sys
import time
from contextlib import contextmanager

import redis
from psycopg2.pool import ThreadedConnectionPool

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)-7s [%(name)s] %(message)s")
queue = redis.Redis("queue", socket_timeout=5, socket_connect_timeout=3, decode_responses=True)
pool = ThreadedConnectionPool(
    0, 8, host="db", dbname="blood", user="blood", password=os.environ["DB_PASSWORD"],
    connect_timeout=3, tcp_user_timeout=6000, options="-c statement_timeout=5000",
)
pool.minconn = 2


def boot(name):
    log = logging.getLogger(name)

    def stop(*_):
        log.info("Shutting down")
        sys.exit(0)

    signal.signal(signal.SIGTERM, stop)
    log.info("Starting %s %s", name, os.environ["RELEASE"])
    return log


@contextmanager
def transaction():
    connection = pool.getconn()
    try:
        with connection, connection.cursor() as cursor:
            yield cursor
    finally:
        pool.putconn(connection)


def serve(app):
    import waitress
    from flask import g, request

    @app.before_request
    def begin():
        g.began = time.monotonic()

    @app.after_request
    def access(response):
        took = (time.monotonic() - g.began) * 1000
        logging.getLogger("access").info("%s %s %s %d %.0fms", request.remote_addr, request.method, request.path, response.status_code, took)
        return response

    waitress.serve(app, port=8000, threads=8)


def consume(name, log, handle):
    """A message stays in this worker's own list until it has been handled."""
    mine = f"{name}:working:{os.uname().nodename}"
    while True:
        try:
            message = queue.lindex(mine, 0) or queue.blmove(name, mine, 2)
            if message:
                handle(message)
                queue.lpop(mine)
        except Exception:
            log.exception("Error while consuming %s", name)
            time.sleep(2)
