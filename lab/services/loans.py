"""A tool library's desk: books loans on the provider, and looks at the newest one on each subscriber."""
import logging
import sys
import time

import psycopg2

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("desk")
provider, *subscribers = sys.argv[1:]
connections = {}


def ask(host, query):
    """The first value of the answer; None when there is none."""
    try:
        if host not in connections:
            connections[host] = psycopg2.connect(
                host=host, user="desk", dbname="postgres", connect_timeout=3, tcp_user_timeout=4000,
                keepalives_idle=2, keepalives_interval=1)
            connections[host].autocommit = True
            log.info("connected to %s", host)
        with connections[host].cursor() as cursor:
            cursor.execute(query)
            return cursor.fetchone()[0]
    except psycopg2.Error as error:
        log.error("query on %s failed: %s", host, " ".join(str(error).split()))
        connections.pop(host, None)
        return None


for turn in range(400):
    loan = ask(provider, "insert into loans (note) values (repeat('drill ', 300)) returning id")
    if loan:
        log.info("loan %d booked", loan)
    time.sleep(1)
    for name in subscribers if turn % 5 == 4 else []:
        newest = ask(name, "select max(id) from loans")
        if newest:
            log.info("overview built from %s, up to loan %d", name, newest)
