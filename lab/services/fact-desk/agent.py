"""A researcher, writer or reviewer, as its host is called: claims a task under a lease and asks the model."""
import json
import logging
import os
import threading
import time

import redis
import requests
from shared import BUILD, NAME, stopping, store
from urllib3.util import Retry

ROLE = NAME.split("-")[0]
LEASE = 6
log = logging.getLogger(f"desk.{ROLE}")
http = requests.Session()
http.mount("http://", requests.adapters.HTTPAdapter(max_retries=Retry(1, allowed_methods=None)))
claim = store.register_script("""local task = redis.call('lpop', KEYS[1])
if not task or redis.call('exists', 'task:' .. task) == 0 then return nil end
redis.call('zadd', 'leases', ARGV[2], task)
redis.call('hset', 'task:' .. task, 'owner', ARGV[1])
return task""")
current = None


def heartbeat():
    while not stopping.is_set():
        try:
            store.set(f"agent:{NAME}", BUILD, ex=LEASE)
            if (task := current) and store.hget(f"task:{task}", "owner") == NAME:
                store.zadd("leases", {task: time.time() + LEASE}, xx=True)
        except redis.RedisError as error:
            log.warning("Heartbeat failed: %s", error)
        stopping.wait(2)


def post(url, body, timeout, **more):
    response = http.post(url, json=body, timeout=timeout, **more)
    response.raise_for_status()
    return response.json()


def work(text):
    body = {"role": ROLE, "prompt": os.environ["PROMPT"], "messages": [text]}
    headers = {"Authorization": f"Bearer {os.environ['MODEL_KEY']}"}
    while True:
        reply = post("http://model:8080/v1/messages", body, 5, headers=headers)
        if "tool" not in reply:
            return reply["text"], reply["tokens"]
        log.info("Calling tool %s for %s", reply["tool"], current)
        body["messages"].append(post(f"http://tools:8080/tools/{reply['tool']}", reply["input"], 3))


def handle(task):
    info, began = store.hgetall(f"task:{task}"), time.monotonic()
    if "payload" not in info:
        return
    log.info("Claimed %s of job %s (attempt %s)", task, info["job"], info["attempt"])
    text = json.loads(info["payload"])["text"]
    result = {"task": task, "agent": NAME}
    try:
        result["text"], tokens = work(text)
        log.info("Finished %s in %.2fs, %d tokens", task, time.monotonic() - began, tokens)
    except requests.RequestException as error:
        log.error("Task %s failed: %s", task, error)
        result["error"] = type(error).__name__
    if store.hget(f"task:{task}", "owner") != NAME:
        return log.warning("No longer hold the lease on %s, dropping result", task)
    store.pipeline().zrem("leases", task).rpush("results", json.dumps(result)).execute()


log.info("Starting %s, build %s, prompt %s", NAME, BUILD, os.environ["PROMPT"])
threading.Thread(target=heartbeat, daemon=True).start()
while not stopping.wait(0.2):
    try:
        if current := claim([f"queue:{ROLE}"], [NAME, time.time() + LEASE]):
            handle(current)
    except redis.RedisError as error:
        log.error("Polling failed: %s", error)
        stopping.wait(2)
    current = None
log.info("Shutting down")
