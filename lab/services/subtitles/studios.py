"""The load: studios look at prices and projects, top budgets up and order subtitles, for at most 20 minutes."""
import random
import time
from contextlib import suppress

from common import call, setting, spawn


def send(method, path, **body):
    with suppress(OSError):
        call('gateway', path, body, 10, method)


def project():
    return f'/projects/prj-{random.randrange(101, 113)}'


def order():
    send('POST', f'{project()}/order', lang=random.choice(['de', 'fr', 'es']), minutes=random.randint(3, 9), fps=25)


def topup(path):
    send('POST', f'{path}/topup', amount=random.randint(10, 90))


def review():
    path = project()
    if random.random() < 0.4:
        spawn(topup, path)
    topup(path)
    time.sleep(0.4)
    send('GET', path)


def repeat(work, per_second):
    while True:
        rate = per_second() * setting('traffic', 1)
        time.sleep(random.uniform(0.3, 1.7) / (rate or 1))
        if rate:
            spawn(work)


spawn(repeat, order, lambda: 1.6)
spawn(repeat, review, lambda: 0.8)
spawn(repeat, lambda: send('GET', '/prices'), lambda: 2)
spawn(repeat, lambda: topup('/projects/prj-107'), lambda: setting('bulk_topups', 0))
time.sleep(1200)
