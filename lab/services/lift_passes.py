"""Sells lift passes through psycopg2, with connections that are renewed as a pool does: `lift_passes.py WORK COUNT`.

WORK is `sell`, `report` (a long transaction) or `wait` (a worker with nothing to do); libpq's variables say where to.
"""
import logging
import random
import sys
import threading
import time

import psycopg2

MAX_AGE_SECONDS = 20
log = logging.getLogger("passes")


def sell(cursor):
    cursor.execute("insert into passes (days) values (%s) returning id", [random.randint(1, 6)])
    return f"sold pass {cursor.fetchone()[0]}"


def report(cursor):
    cursor.execute("select count(*), pg_sleep(%s) from passes", [random.uniform(25, 30)])
    return f"reported on {cursor.fetchone()[0]} passes"


def wait(cursor):
    cursor.execute("select 1")
    cursor.connection.commit()
    time.sleep(300)
    return "nothing to do"


def keep_at(work):
    connection, renew_at = None, 0
    for _ in range(400):
        time.sleep(random.uniform(1, 3))
        began = time.monotonic()
        try:
            if connection and began > renew_at:
                connection.close()
            if not connection or connection.closed:
                connection = psycopg2.connect(connect_timeout=3, tcp_user_timeout=8000)
                renew_at = began + MAX_AGE_SECONDS * random.uniform(0.8, 1.2)
            with connection, connection.cursor() as cursor:
                done = work(cursor)
            log.info("%s in %d ms", done, (time.monotonic() - began) * 1000)
        except psycopg2.Error as error:
            cause = error.__context__ or error
            took = (time.monotonic() - began) * 1000
            log.error("%s failed after %d ms: %s: %s", work.__name__, took, type(cause).__name__, str(cause).strip())


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s [%(process)d] %(name)s: %(message)s")
    chosen = {"sell": sell, "report": report, "wait": wait}[sys.argv[1]]
    for _ in range(int(sys.argv[2])):
        threading.Thread(target=keep_at, args=(chosen,)).start()
