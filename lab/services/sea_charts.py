"""Publishes corrections to sea charts into a folder that lsyncd mirrors, and logs each."""
import logging
import os
import random
import sys
import time


def publish(log, folder, first=1, count=400, pause_ms=2500):
    for number in range(first, first + count):
        name, size = f"correction-{number:04d}.bin", random.randrange(20_000, 60_000)
        try:
            with open(os.path.join(folder, name), "wb") as file:
                file.write(os.urandom(size))
            log.info("published %s (%d bytes)", name, size)
        except OSError as error:
            log.error("could not publish %s: %s", name, error)
        time.sleep(random.uniform(0.6, 1.4) * pause_ms / 1000)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    publish(logging.getLogger("publisher"), sys.argv[1], *map(int, sys.argv[2:]))
