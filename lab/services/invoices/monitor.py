"""Logs beanstalkd's own statistics every four seconds."""
import logging
import time

from tubes import Queue

OF_SERVER = ["current-connections", "current-workers", "total-jobs", "cmd-delete", "job-timeouts"]

logging.basicConfig(level=logging.INFO, format="[%(asctime)s] %(levelname)s: %(message)s", datefmt="%F %T")
while True:
    try:
        queue = Queue()
        for tube in ("render", "dispatch"):
            stats = queue.stats(f"stats-tube {tube}")
            counts = (f"{stats.get(f'current-jobs-{state}', 0)} {state}" for state in ("ready", "reserved", "buried"))
            logging.info("tube %s: %s", tube, ", ".join(counts))
        stats = queue.stats("stats")
        logging.info("server %s", ", ".join(f"{name}: {stats[name]}" for name in OF_SERVER))
    except OSError as error:
        logging.warning("no stats from queue:11300 (%s)", error)
    queue = None
    time.sleep(4)
