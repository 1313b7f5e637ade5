"""A TaskVine manager that has a trickle of sequencing samples of seedlings counted, and logs how each went.
SIGUSR1 brings a batch of samples; after SIGTERM it submits no more and ends when the rest is done."""
import logging
import os
import random
import signal
import time

import ndcctools.taskvine as vine

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("seedlings")
asked = []
for number in (signal.SIGTERM, signal.SIGUSR1):
    signal.signal(number, lambda number, _frame: asked.append(number))

manager = vine.Manager(9123, run_info_path="/srv/runs")
manager.set_password_file("/srv/password")
manager.set_scheduler("rand")
manager.tune("keepalive-interval", 5)
manager.tune("keepalive-timeout", 10)
log.info("listening on port %d", manager.port)


def submit():
    task = vine.Task(f"sleep {random.randint(3, 6)} && od -An -tx1 reads | head -2000 | sort > counts")
    task.add_input(manager.declare_buffer(os.urandom(60_000), cache=False), "reads")
    task.add_output(manager.declare_file(f"/srv/counts/{time.time_ns()}"), "counts")
    task.set_cores(1)
    manager.submit(task)


os.makedirs("/srv/counts", exist_ok=True)
due = time.monotonic()
while signal.SIGTERM not in asked or not manager.empty():
    if signal.SIGUSR1 in asked:
        asked.remove(signal.SIGUSR1)
        for _ in range(25):
            submit()
    if signal.SIGTERM not in asked and time.monotonic() >= due:
        due = time.monotonic() + 1
        submit()
    task = manager.wait(1)
    if task and task.successful():
        log.info("task %d done on %s", task.id, task.hostname)
    elif task:
        log.error("task %d failed on %s: %s, exit code %s", task.id, task.hostname, task.result, task.exit_code)
log.info("all tasks done, ending")
