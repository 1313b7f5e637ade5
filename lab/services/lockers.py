"""Parcel lockers: note each deposit on the master, and look one up on each replica in turn.

python3 lockers.py PASSWORD MASTER REPLICA...
Ends by itself after 60 rounds.
"""
import logging
import os
import sys
import time

import redis

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
log = logging.getLogger('lockers')
PASSWORD, MASTER, *REPLICAS = sys.argv[1:]
stores = {name: redis.Redis(name, 6666, password=PASSWORD, socket_timeout=2) for name in [MASTER, *REPLICAS]}

for batch in range(60):
    stored = found = 0
    for parcel in range(batch * 12, batch * 12 + 12):
        time.sleep(0.5)
        try:
            stored += stores[MASTER].set(f'parcel:{parcel}', os.urandom(2000))
        except redis.RedisError as error:
            log.error('could not store parcel %d on %s: %s', parcel, MASTER, error)
        replica = REPLICAS[parcel % len(REPLICAS)]
        try:
            found += stores[replica].exists(f'parcel:{max(parcel - 1, 0)}')
        except redis.RedisError as error:
            log.warning('lookup on %s failed: %s', replica, error)
    log.info('%d deposits stored, %d of 12 lookups found their parcel', stored, found)
