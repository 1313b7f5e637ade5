"""A worker: takes invoices from the tube `render` and hands them on to `dispatch`. Logs in logfmt."""
import json
import random
import signal
import threading
import time
from datetime import datetime, timezone

from tubes import Queue, setting

stopping = threading.Event()
kept = []
processed = 0


def log(level, msg, **fields):
    now = datetime.now(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    pairs = {"ts": now, "level": level, "msg": msg, **fields}.items()
    line = " ".join(f"{key}={json.dumps(value) if ' ' in str(value) else value}" for key, value in pairs)
    print(f"{line}\n", end="", flush=True)


def report():
    began = time.time()
    while not stopping.wait(5):
        log("info", "status", processed=processed, conns=1 + len(kept), uptime=f"{time.time() - began:.0f}s")


def render(queue, number, job):
    began = time.time()
    log("info", "rendering", job=number, invoice=job["invoice"], waited=f"{began - job['created']:.2f}s")
    time.sleep((0.2 + 0.06 * job["pages"]) * random.uniform(0.8, 1.2) * setting("effort", 1))
    if setting("leak"):
        kept.extend(Queue() for _ in range(job["pages"]))
    queue.put("dispatch", {**job, "paper": "A4"})
    queue.call(f"delete {number}")
    took = f"{(time.time() - began) * 1000:.0f}ms"
    log("info", "rendered", job=number, invoice=job["invoice"], pages=job["pages"], took=took)


signal.signal(signal.SIGTERM, lambda *_: stopping.set())
log("info", "worker starting", version="1.8.0")
threading.Thread(target=report, daemon=True).start()
queue = None
while not stopping.is_set():
    try:
        if queue is None:
            queue = Queue()
            log("info", "connected", addr="queue:11300")
        if taken := queue.reserve(setting("tube", "render")):
            render(queue, *taken)
            processed += 1
    except OSError as error:
        log("error", "queue request failed", addr="queue:11300", err=str(error))
        queue = None
        time.sleep(2)
log("info", "shutting down", signal="SIGTERM", processed=processed)
