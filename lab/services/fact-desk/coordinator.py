"""Takes claims from the inbox through research, writing and review; retries tasks, reclaims leases."""
import json
import logging
import time

import redis
from shared import BUILD, stopping, store

log = logging.getLogger("desk.coordinator")
MAX_ATTEMPTS = 3
online = set()


def enqueue(job, role, payload):
    task = f"t{store.incr('seq:task')}"
    store.hset(f"task:{task}", mapping={"job": job, "role": role, "payload": payload, "attempt": 1})
    store.rpush(f"queue:{role}", task)
    log.info("Queued %s (%s) for job %s", task, role, job)


def accept(payload):
    job = f"fc-{store.incr('seq:job')}"
    store.hset(f"job:{job}", mapping={"since": time.time(), "draft": 1})
    enqueue(job, "researcher", payload)


def settle(result):
    task, agent = result["task"], result["agent"]
    info = store.hgetall(f"task:{task}")
    if not info:
        return log.warning("Ignoring result from %s for closed task %s", agent, task)
    job, role = info["job"], info["role"]
    if "error" in result and int(info["attempt"]) < MAX_ATTEMPTS:
        log.warning("Task %s failed on %s (attempt %s), will retry: %s", task, agent, info["attempt"], result["error"])
        return store.zadd("retries", {task: time.time() + store.hincrby(f"task:{task}", "attempt")})
    store.delete(f"task:{task}")
    if "error" in result:
        return log.error("Job %s failed, giving up on %s: %s", job, task, result["error"])
    payload = json.dumps({"text": result["text"]})
    if role != "reviewer":
        enqueue(job, "writer" if role == "researcher" else "reviewer", payload)
    elif result["text"] == "revise":
        log.info("Job %s sent back by %s, starting draft %d", job, agent, store.hincrby(f"job:{job}", "draft"))
        enqueue(job, "writer", payload)
    else:
        log.info("Job %s published after %.1fs", job, time.time() - float(store.hget(f"job:{job}", "since")))


def sweep():
    global online
    for key in ("leases", "retries"):
        for task in store.zrangebyscore(key, 0, time.time()):
            role, owner = store.hmget(f"task:{task}", "role", "owner")
            if store.zrem(key, task) and role:
                if key == "leases":
                    log.warning("Lease of %s on %s expired, requeueing", owner, task)
                store.hdel(f"task:{task}", "owner")
                store.rpush(f"queue:{role}", task)
    seen = {key[6:] for key in store.scan_iter("agent:*", count=1000)}
    for agent in seen - online:
        log.info("Agent %s is online", agent)
    for agent in online - seen:
        log.info("Agent %s went offline", agent)
    online = seen


log.info("Starting coordinator %s", BUILD)
swept = reported = time.time()
while not stopping.is_set():
    try:
        if item := store.blpop(["results", "inbox"], 1):
            accept(item[1]) if item[0] == "inbox" else settle(json.loads(item[1]))
        if time.time() - swept > 0.5:
            swept = time.time()
            sweep()
        if time.time() - reported > 10:
            reported = time.time()
            queues = " ".join(f"{r}={store.llen('queue:' + r)}" for r in ("researcher", "writer", "reviewer"))
            log.info("Queues: %s, %d leased, %d agents", queues, store.zcard("leases"), len(online))
    except redis.RedisError as error:
        log.error("Dispatch failed: %s", error)
        stopping.wait(2)
log.info("Shutting down")
