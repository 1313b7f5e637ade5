"""An institute that has Grid Engine work out flood maps: it submits jobs and notes how their states change."""
import logging
import random
import subprocess
import time

logging.basicConfig(level=logging.INFO, format="[%(asctime)s] %(levelname)s floods: %(message)s")


def call(*argv):
    """What a command printed; None when it failed."""
    try:
        done = subprocess.run(argv, capture_output=True, text=True, timeout=15)
    except subprocess.TimeoutExpired:
        logging.error("%s did not return in 15 s", argv[0])
        return None
    if done.returncode:
        logging.error("%s: %s", argv[0], " ".join((done.stderr or done.stdout).split()))
        return None
    return done.stdout.strip()


def look(known):
    """The state and queue of each job."""
    table = call("qstat")
    if table is None:
        return known
    rows = [line.split() for line in table.splitlines()[2:]]
    jobs = {row[0]: f"state={row[4]} queue={row[7] if '@' in row[7] else '-'}" for row in rows}
    for job, state in jobs.items():
        if known.get(job) != state:
            logging.info("job %s %s", job, state)
    for job in known.keys() - jobs.keys():
        logging.info("job %s ended", job)
    return jobs


states = {}
for tile in range(500):
    answer = call("qsub", "-N", f"tile{tile}", "-wd", "/srv", "/srv/floodmap", str(random.randint(8, 14)))
    if answer:
        logging.info("%s", answer)
    time.sleep(2.5)
    states = look(states)
