"""What the festival's Python programs share: settings, logging, Redis, periodic statistics."""
import json
import logging
import resource
import threading
import time
from pathlib import Path

import redis

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s [%(name)s] %(message)s')
store = redis.Redis('redis', decode_responses=True, socket_timeout=4)


def setting(name, default=None):
    return json.loads(Path('/srv/settings.json').read_text()).get(name, default)


def report(log, figures):
    def loop():
        while True:
            time.sleep(5)
            try:
                log.info('stats %s rss_mb=%d', figures(), resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024)
            except redis.RedisError as error:
                log.warning('could not collect stats: %s', error)
    threading.Thread(target=loop, daemon=True).start()
