"""An application on PostgreSQL; logs in pino's JSON, as the Node.js services here do.

python3 sql_client.py ROLE HOST..., ROLE one of
  writer        an order every 0.2 s to the first host
  watcher       asks all hosts every 3 s how they are, and how far replicas are behind
  reader        writes to the first host and reads it back from the others a second later
  counter       raises one row with repeatable reads, five workers at once, and tries again after a conflict
  keeper        locks the table of orders for 15 s
Ends by itself after twenty minutes.
"""
import json
import os
import sys
import threading
import time
import psycopg2

role, hosts = sys.argv[1], sys.argv[2:]
end = time.monotonic() + 1200


def log(level, message, **more):
    now = time.time()
    stamp = time.strftime('%Y-%m-%dT%H:%M:%S', time.gmtime(now)) + '.%03dZ' % (now % 1 * 1000)
    row = {'level': level, 'time': stamp, 'pid': os.getpid(), 'hostname': 'client', 'name': 'client',
           'role': role}
    print(json.dumps({**row, **more, 'msg': message}, separators=(',', ':')), flush=True)


def connect(host):
    connection = psycopg2.connect(host=host, user='app', password='app', dbname='postgres', connect_timeout=3,
                                  application_name=role, sslmode=os.environ.get('SSLMODE', 'prefer'),
                                  sslrootcert='/srv/tls/ca.pem', tcp_user_timeout=5000,
                                  keepalives_idle=3, keepalives_interval=2, keepalives_count=2)
    connection.autocommit = True
    return connection


def ask(connection, text, *values):
    with connection.cursor() as cursor:
        cursor.execute(text, values)
        return cursor.fetchone() if cursor.description else None


def insist(host, act, pause):
    """Calls `act` with a connection again and again; connects anew after an error."""
    connection, done, failed = None, 0, 0
    while time.monotonic() < end:
        try:
            if connection is None:
                connection = connect(host)
                log('info', 'connected', host=host)
            act(connection)
            done += 1
            if done % 50 == 0:
                log('info', role + ' stats', host=host, ok=done, failed=failed)
        except psycopg2.Error as error:
            failed += 1
            text = str(error).strip().split('\n')
            log('error', 'transaction failed', host=host, code=error.pgcode, err=text[0])
            if connection is None or connection.closed or error.pgcode is None:
                connection = None
        time.sleep(pause)


def watch(host):
    def status(connection):
        behind = ask(connection, 'select case when pg_is_in_recovery() then extract(epoch from now() - '
                     'pg_last_xact_replay_timestamp())::float end, pg_is_in_recovery()')
        late = round(behind[0] or 0, 2)
        more = {'host': host, 'role': 'replica' if behind[1] else 'primary', 'replayLagSec': late}
        log(*(('warn', 'replica lagging') if late > 3 else ('info', 'node status')), **more)
    insist(host, status, 3)


def read(host):
    def compare(connection):
        want = ask(primary, 'insert into orders default values returning id')[0]
        time.sleep(1)
        got = ask(connection, 'select max(id) from orders')[0]
        if got < want:
            log('error', 'stale read: own write not seen', host=host, wrote=want, read=got)
    primary = connect(hosts[0])
    insist(host, compare, 0.5)


def count(host):
    def add(connection):
        try:
            ask(connection, 'begin isolation level repeatable read')
            have = ask(connection, 'select value from counters where id = 1')[0]
            time.sleep(0.05)
            ask(connection, 'update counters set value = %s where id = 1', have + 1)
            ask(connection, 'commit')
        except psycopg2.Error:
            if not connection.closed:
                ask(connection, 'rollback')
            raise
    insist(host, add, 0.1)


def keep(host):
    connection = connect(host)
    ask(connection, 'begin')
    ask(connection, 'lock table orders in exclusive mode')
    log('info', 'stock count begun', host=host)
    time.sleep(15)
    ask(connection, 'commit')


WORK = {
    'writer': [lambda: insist(hosts[0], lambda on: ask(on, 'insert into orders default values'), 0.2)],
    'watcher': [lambda host=host: watch(host) for host in hosts],
    'reader': [lambda host=host: read(host) for host in hosts[1:]],
    'counter': [lambda: count(hosts[0])] * 5,
    'keeper': [lambda: keep(hosts[0])],
}
workers = [threading.Thread(target=work) for work in WORK[role]]
for worker in workers:
    worker.start()
for worker in workers:
    worker.join()
