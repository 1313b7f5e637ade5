"""The ticket kiosks of a cinema: look up the names of their services, at each name server in turn.

python3 kiosks.py ZONE ADDRESS...
Ends by itself after 80 rounds.
"""
import logging
import sys
import time

import dns.exception
import dns.resolver

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
log = logging.getLogger('kiosks')
ZONE, *SERVERS = sys.argv[1:]
resolver = dns.resolver.Resolver(configure=False)
resolver.lifetime = 2

for _ in range(80):
    times = []
    for screen in range(12):
        time.sleep(0.4)
        name = f'screen{screen}.{ZONE}'
        resolver.nameservers = [SERVERS[screen % len(SERVERS)]]
        try:
            times.append(resolver.resolve(name).response.time)
        except dns.exception.DNSException as error:
            log.warning('%s: %s', name, error)
    log.info('%d names looked up, the longest in %.1f ms', len(times), 1000 * max(times, default=0))
