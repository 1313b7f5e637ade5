"""A freight exchange on MariaDB: books loads and moves money between accounts, over TLS. It writes no log.

python3 freight.py book HOST...     books at the first host that takes writes
python3 freight.py settle HOST      locks accounts in no fixed order
python3 freight.py report HOST      asks for ever larger tables in memory
Ends by itself after ten minutes.
"""
import random
import sys
import time
import pymysql

ROLE, *HOSTS = sys.argv[1:]
END = time.monotonic() + 600
kept = []


def connect(host):
    return pymysql.connect(host=host, port=3316, user='freight_app', password='pallet', database='freight',
                           autocommit=True, ssl={'ca': '/srv/tls/ca.pem'}, connect_timeout=4, read_timeout=15)


def transfer(cursor, accounts, seconds):
    cursor.execute('begin')
    for account, amount in zip(accounts, (-5, 5)):
        cursor.execute('update accounts set balance = balance + %s where id = %s', (amount, account))
        time.sleep(seconds)
    cursor.execute('commit')


def book(cursor):
    for _ in range(8):
        cursor.execute("insert into loads (papers) values (repeat(uuid(), 60))")
        transfer(cursor, sorted(random.sample(range(1, 21), 2)), 0)
        time.sleep(0.4)


def settle(cursor):
    transfer(cursor, random.sample(range(1, 4), 2), 0.5)


def report(cursor):
    kept.append(connect(HOSTS[0]))
    cursor = kept[-1].cursor()
    cursor.execute('set max_heap_table_size = 1024 * 1024 * 1024')
    cursor.execute('create temporary table sums (line char(250)) engine = memory select seq line from seq_1_to_60000')
    time.sleep(0.5)


while time.monotonic() < END:
    for host in HOSTS:
        try:
            with connect(host) as connection:
                globals()[ROLE](connection.cursor())
            break
        except pymysql.Error:
            time.sleep(0.5)
