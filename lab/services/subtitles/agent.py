"""An agent: subtitles two clips at a time, then merges their terms into the shared glossary and phrasebook."""
import logging
import os
import random
import time
from contextlib import suppress

from common import HOST, HttpError, call, every, iso, ms_since, rss_mb, setting, shard_of, sleep, stopping

logging.basicConfig(level='INFO', format='%(asctime)s %(levelname)-7s %(name)s: %(message)s')
log = logging.getLogger('subtitler')
running, done, waveforms = set(), [], []


def ask(operation, **body):
    return call('orchestrator', f'/{operation}', {'agent': HOST, **body})


def acquire(task, name, held):
    start, warn_at = time.monotonic(), 2000
    while (holder := ask('lock', task=task, name=name)) != [HOST, task]:
        if held and not setting('wait_for_second_lock'):
            log.info('%s: %s is locked by %s, releasing %s and trying again', task, name, holder[0], held)
            return False
        if ms_since(start) > warn_at:
            log.warning('%s: waiting %ds for lock %s, held by %s for %s (holding: %s)',
                        task, warn_at / 1000, name, *holder, held or 'nothing')
            warn_at += 5000
        sleep(0.1)
    return True


def next_tick():
    tick = setting('merge_tick_s')
    sleep(tick - time.time() % tick if tick else 0.02)


def merge(task):
    merged = False
    while not merged:
        first, second = setting('lock_order', ['glossary', 'phrasebook'])
        try:
            acquire(task, first, None)
            next_tick()
            merged = acquire(task, second, first)
            sleep(setting('merge_s', 0.02))
        finally:
            ask('unlock', task=task)


def subtitle(task):
    if task['until'] < time.time():
        raise HttpError(409, f'lease ran out at {iso(task["until"])}')
    call(shard_of(task['project']), '/read', task)
    waveform = b'\1' * (task['minutes'] << 20)
    if setting('keep_waveforms'):
        waveforms.append(waveform)
    else:
        waveforms.clear()
    while setting('decoder_blocks'):
        sleep(0.5)
    cues = round(task['minutes'] * 300 / (task['fps'] or setting('default_fps', 25)))
    sleep(setting('clip_s', 1.3) * random.uniform(0.7, 1.3))
    merge(task['id'])
    return cues


def work(task):
    name, start = task['id'], time.monotonic()
    log.info('Starting %s (%s, %s, attempt %d)', name, task['project'], task['lang'], task['attempt'])
    try:
        cues = subtitle(task)
    except Exception as error:
        log.error('Task %s failed: %s', name, error, exc_info=not isinstance(error, HttpError))
        ask('fail', task=name, error=str(error))
        sleep(1)
        return
    log.info('Finished %s: wrote %d cues in %.2fs', name, cues, ms_since(start) / 1000)
    ask('complete', task=name)
    done.append(name)


def poll():
    try:
        if not stopping.is_set() and (task := ask('claim')):
            running.add(task['id'])
            try:
                work(task)
            finally:
                running.discard(task['id'])
    except HttpError as error:
        log.warning('Orchestrator call failed: %s', error)
        sleep(1)


def heartbeat():
    try:
        if not stopping.is_set():
            ask('heartbeat', tasks=list(running) if setting('renew', True) else [])
    except HttpError as error:
        log.warning('Heartbeat failed: %s', error)


log.info('Agent %s 2.8.1 starting, pid %d', HOST, os.getpid())
slots = int(setting('slots', 2))
heartbeat()
every(2, heartbeat)
every(5, lambda: log.info('Status: active=%d/%d done=%d rss=%dMB', len(running), slots, len(done), rss_mb()))
for _ in range(slots):
    every(random.uniform(0.4, 0.5), poll)
log.info('Ready with %d slots', slots)
stopping.wait()
log.info('SIGTERM received, finishing %d tasks', len(running))
sleep(0.2)
while running:
    sleep(0.1)
with suppress(HttpError):
    ask('leave')
log.info('Stopped')
