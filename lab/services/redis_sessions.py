"""A ticket shop's sessions in Redis, found through its sentinels, over TLS and with a user. No log.

python3 redis_sessions.py shop SENTINEL...     sessions that expire, a stream of clicks, reads from a replica
python3 redis_sessions.py import SENTINEL...   large values, several a second
Ends by itself after ten minutes.
"""
import os
import sys
import time
from redis import RedisError
from redis.sentinel import Sentinel

role, *names = sys.argv[1:]
end = time.monotonic() + 600
TLS = {'ssl': True, 'ssl_ca_certs': '/srv/tls/ca.pem', 'ssl_certfile': '/srv/tls/own.pem',
       'ssl_keyfile': '/srv/tls/key.pem', 'socket_timeout': 2}
sentinels = Sentinel([(name, 27000) for name in names], sentinel_kwargs={**TLS, 'password': 'lookout'},
                     username='shop', password='encore', **TLS)
master, replica = sentinels.master_for('sessions-prod'), sentinels.slave_for('sessions-prod')

count = 0
while time.monotonic() < end:
    count += 1
    try:
        if role == 'import':
            master.set(f'seatmap:{count % 40}', os.urandom(400_000))
        else:
            master.setex(f'session:{count % 300}', 60, os.urandom(600))
            master.xadd('clicks', {'session': count % 300}, maxlen=1000)
            replica.get(f'session:{count // 2 % 300}')
    except (RedisError, OSError):
        time.sleep(1)
    time.sleep(0.1)
