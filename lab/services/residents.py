"""In-house programs of a crowded machine, which have nothing to do with its cluster.

python3 residents.py ROLE, ROLE one of
  fleetd      checks in with its server on the bastion, and now and then warns
  receipts    takes JSON files from its spool; dies of one that is malformed
  sampler     tells the load every second or two; its upload often fails
  spool       tells every second or two that it has looked for scans
End by themselves after twenty minutes.
"""
import http.client
import json
import os
import pathlib
import random
import sys
import time


def log(level, message):
    print('time=%s level=%s msg="%s"' % (time.strftime('%Y-%m-%dT%H:%M:%S%z'), level, message))


def check_in():
    time.sleep(random.uniform(8, 16))
    try:
        server = http.client.HTTPConnection('bastion', 8700, timeout=3)
        server.request('GET', '/')
        server.getresponse().read()
        log('info', 'checked in, no tasks')
    except OSError as error:
        log('error', 'check-in with bastion:8700 failed, will retry: %s' % error)
    if random.random() < 0.15:
        log('warn', 'fact collector dmi skipped: no SMBIOS table')


def forward():
    time.sleep(1)
    for path in pathlib.Path('/var/spool/receipts').glob('*.json'):
        text = path.read_text()
        path.unlink()
        log('info', 'forwarded receipt %s' % json.loads(text)['id'])


def sample():
    time.sleep(random.uniform(1, 2))
    log('info', 'sampled load1=%.2f' % os.getloadavg()[0])
    if random.random() < 0.08:
        try:
            http.client.HTTPConnection('bastion', 8700, timeout=1).connect()
        except OSError as error:
            log('warn', 'upload of samples postponed: %s' % error)


def watch():
    time.sleep(random.uniform(1, 2))
    print('looked into /var/spool/scans: %d waiting' % len(list(pathlib.Path('/var/spool/scans').glob('*'))))
    if random.random() < 0.05:
        print('WARNING: no thumbnails, convert is not configured')


step = {'fleetd': check_in, 'receipts': forward, 'sampler': sample, 'spool': watch}[sys.argv[1]]
log('info', 'started')
end = time.monotonic() + 1200
while time.monotonic() < end:
    step()
