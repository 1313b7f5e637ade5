"""Hands orders to agents under leases, keeps their locks, announces deliveries to the shards."""
import json
import random
import threading
import time

import redis
from common import HttpError, every, iso, log_json as log, ms_since, rss_mb, serve, setting, shard_of

LEASE_S = 6
store = redis.Redis('redis')
state = threading.Lock()
leases, agents, locks, completed = {}, {}, {}, []


def heartbeat(agent, body):
    if agent not in agents:
        log('info', 'agent registered', agent=agent)
    agents[agent] = time.time()
    for name in body['tasks']:
        if name in leases and leases[name]['agent'] == agent:
            leases[name]['until'] = time.time() + LEASE_S


def leave(agent, _body):
    agents.pop(agent, None)
    log('info', 'agent deregistered', agent=agent)


def claim(agent, _body):
    text = store.lpop('orders')
    if text is None:
        return None
    task = json.loads(text)
    task['attempt'] = task.get('attempt', 0) + 1
    until = time.time() + LEASE_S
    leases[task['id']] = {'task': task, 'agent': agent, 'until': until, 'since': time.monotonic()}
    log('info', 'lease granted', task_id=task['id'], agent=agent, attempt=task['attempt'], expires_at=iso(until))
    return {**task, 'until': until}


def complete(agent, body):
    lease = leases.get(body['task'], {})
    if lease.get('agent') != agent:
        log('warning', 'result rejected', task_id=body['task'], agent=agent, holder=lease.get('agent'))
        raise HttpError(409, 'lease not held')
    completed.append(leases.pop(body['task']))
    log('info', 'task completed', task_id=body['task'], agent=agent, duration_ms=ms_since(lease['since']))
    announce(lease['task'])


def announce(task):
    queue = f'deliveries:{shard_of(task["project"])}'
    event = {'seq': store.incr(f'seq:{queue}'), 'task': task['id'], 'project': task['project'], 'cents': task['cents']}
    log('info', 'delivery published', queue=queue, seq=event['seq'], task_id=task['id'])
    for delay in random.choice(setting('send_delays', [[0]])):
        if delay:
            threading.Timer(delay, store.rpush, (queue, json.dumps(event))).start()
        else:
            store.rpush(queue, json.dumps(event))


def requeue(name, reason):
    lease = leases.pop(name)
    log('warning', 'task requeued', task_id=name, agent=lease['agent'], attempt=lease['task']['attempt'], reason=reason)
    threading.Timer(1, store.lpush, ('orders', json.dumps(lease['task']))).start()


def fail(agent, body):
    if leases.get(body['task'], {}).get('agent') == agent:
        requeue(body['task'], body['error'])


def lock(agent, body):
    return locks.setdefault(body['name'], [agent, body['task']])


def unlock(agent, body):
    for name in [name for name, holder in locks.items() if holder == [agent, body['task']]]:
        del locks[name]


def sweep():
    with state:
        for agent, seen in list(agents.items()):
            if time.time() - seen > LEASE_S:
                log('warning', 'agent missed heartbeats, marked offline', agent=agent, last_seen=iso(seen))
                del agents[agent]
        for name, lease in list(leases.items()):
            if lease['until'] < time.time():
                unlock(lease['agent'], {'task': name})
                if setting('requeue_expired', True):
                    requeue(name, 'lease expired')


def stats():
    with state:
        oldest = min(leases, key=lambda name: leases[name]['since'], default=None)
        log('info', 'stats', queued=store.llen('orders'), running=len(leases), completed=len(completed),
            agents_online=len(agents), oldest_task=oldest,
            oldest_age_ms=ms_since(leases[oldest]['since']) if oldest else 0, rss_mb=rss_mb())
        completed.clear()


def handle(operation, body):
    with state:
        return OPERATIONS[operation](body['agent'], body)


OPERATIONS = {work.__name__: work for work in (heartbeat, leave, claim, complete, fail, lock, unlock)}
every(1, sweep)
every(5, stats)
serve(handle, lambda message: log('info', message))
