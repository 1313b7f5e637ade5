"""A laboratory that screens alloys with FireWorks: the tasks, and a desk that submits workflows and looks after them.

alloys.py [COUNT PAUSE]   submits COUNT workflows, PAUSE seconds apart
"""
import logging
import os
import random
import sys
import time

METALS = ["Al", "Co", "Cr", "Cu", "Fe", "Ni", "Ti"]
log = logging.getLogger("desk")


def relax(alloy):
    with open(f"{alloy}.trajectory", "wb") as trajectory:
        for _ in range(random.randint(5, 9)):
            time.sleep(0.5)
            trajectory.write(os.urandom(16384))


def analyse(alloy):
    time.sleep(random.uniform(1, 2))
    with open(f"{alloy}.energy", "w") as result:
        result.write(f"{random.uniform(-9, -3):.4f}\n")


def submit(count, pause):
    from fireworks import Firework, LaunchPad, PyTask, Workflow
    from pymongo.errors import PyMongoError

    launchpad = LaunchPad.auto_load()
    for number in range(1, count + 1):
        alloy = "".join(random.sample(METALS, 3))
        first = Firework(PyTask(func="alloys.relax", args=[alloy]), name="relax")
        second = Firework(PyTask(func="alloys.analyse", args=[alloy]), name="analyse", parents=first)
        try:
            launchpad.add_wf(Workflow([first, second], name=alloy))
            if number % 3 == 0:
                look_after(launchpad)
        except (PyMongoError, ValueError) as error:
            log.error("%s not submitted: %s", alloy, error)
        time.sleep(pause)


def look_after(launchpad):
    _, lost, _ = launchpad.detect_lostruns(rerun=True)
    if lost:
        log.warning("lost runs of fireworks %s, to be run again", lost)
    states = ["READY", "RUNNING", "COMPLETED", "FIZZLED"]
    counts = (launchpad.get_fw_ids({"state": state}, count_only=True) for state in states)
    log.info("fireworks: %s", ", ".join(f"{n} {state}" for n, state in zip(counts, states)))


if __name__ == "__main__":
    handler = logging.StreamHandler()
    handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(message)s"))
    log.addHandler(handler)
    log.setLevel(logging.INFO)
    count, pause = sys.argv[1:] or (200, 3)
    submit(int(count), float(pause))
