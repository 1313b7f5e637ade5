"""The last stage: sends invoices out, and has those of another paper size rendered anew. Logs in JSON."""
import json
import random
import signal
import threading
import time
from datetime import datetime, timezone

from tubes import Queue, setting

stopping = threading.Event()
sent = 0


def log(level, event, **fields):
    line = {"timestamp": datetime.now(timezone.utc).isoformat(), "level": level, "message": event, **fields}
    print(f"{json.dumps(line)}\n", end="", flush=True)


def report():
    while not stopping.wait(10):
        log("info", "Dispatcher stats", sentTotal=sent, threads=threading.active_count())


def dispatch(queue, number, job):
    global sent
    time.sleep(random.uniform(0.03, 0.1))
    paper = setting("paper", "A4")
    if job["paper"] == paper:
        sent += 1
        age = round((time.time() - job["created"]) * 1000)
        log("info", "Invoice sent", invoice=job["invoice"], jobId=number, ageMs=age)
    else:
        queue.put("render", job)
        log("info", "Invoice passed to render for layout", invoice=job["invoice"], jobId=number, paper=paper)
    queue.call(f"delete {number}")


signal.signal(signal.SIGTERM, lambda *_: stopping.set())
log("info", "Dispatcher started")
threading.Thread(target=report, daemon=True).start()
queue = None
while not stopping.is_set():
    try:
        queue = queue or Queue()
        if setting("blocked"):
            time.sleep(0.5)
        elif taken := queue.reserve("dispatch"):
            dispatch(queue, *taken)
    except OSError as error:
        log("warning", "Reconnecting to beanstalkd", server="queue:11300", error=str(error))
        queue = None
        time.sleep(3)
log("info", "Dispatcher stopped", sentTotal=sent)
