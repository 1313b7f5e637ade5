"""The cranes of a container terminal on ZooKeeper: they register, lock a berth and count their moves. No log.

python3 zookeeper_cranes.py work SERVERS   four cranes with lasting sessions, and a short session every 5 s
python3 zookeeper_cranes.py leak SERVERS   opens sessions and keeps them
Ends by itself after ten minutes.
"""
import sys
import threading
import time
from kazoo.client import KazooClient
from kazoo.security import make_digest_acl

role, servers = sys.argv[1:3]
end = time.monotonic() + 600


def client():
    return KazooClient(servers, timeout=18, auth_data=[('digest', 'cranes:hoist')],
                       default_acl=[make_digest_acl('cranes', 'hoist', all=True)],
                       connection_retry={'max_tries': -1, 'delay': 0.5, 'max_delay': 3})


def repeat(step, pause):
    while time.monotonic() < end:
        try:
            step()
        except Exception:
            pass
        time.sleep(pause)


def crane(name):
    zk = client()
    zk.start(60)

    def move():
        if not zk.exists(f'/terminal/cranes/{name}'):
            zk.create(f'/terminal/cranes/{name}', ephemeral=True, makepath=True)
        with zk.Lock('/terminal/berth', name):
            moves = zk.Counter('/terminal/moves')
            moves += 1

    repeat(move, 0.8)


def report():
    zk = client()
    zk.start(5)
    zk.get_children('/terminal/cranes')
    zk.stop()
    zk.close()


if role == 'leak':
    repeat(lambda: client().start_async(), 0.2)
else:
    for name in ('sts-4', 'sts-5', 'rtg-17', 'rtg-22'):
        threading.Thread(target=crane, args=(name,), daemon=True).start()
    time.sleep(2)
    repeat(report, 5)
