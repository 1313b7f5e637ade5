"""A mapping agency's program on Ray: tasks cut aerial images into tiles, an actor on each worker keeps the latest."""
import collections
import logging
import os
import sys
import time
import zlib

import ray
from ray.util.scheduling_strategies import NodeAffinitySchedulingStrategy

IMAGE_BYTES = 4_000_000
KEPT_IMAGES = 24
PATIENCE_SECONDS = 10


@ray.remote(num_cpus=1, scheduling_strategy="SPREAD")
def cut_tile(sheet):
    time.sleep(0.2)
    return os.urandom(200_000) + sheet.to_bytes(4, "big")


@ray.remote(num_cpus=1, max_restarts=-1, max_task_retries=1)
class Mosaic:
    def __init__(self):
        self.images = collections.deque(maxlen=KEPT_IMAGES)

    def add(self, *tiles):
        self.images.append(ray.put(b"".join(tiles).ljust(IMAGE_BYTES)))
        return zlib.crc32(tiles[0])


def main(address, rounds):
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    log = logging.getLogger("orthophotos")
    ray.init(address=address)
    workers = [node["NodeID"] for node in ray.nodes() if node["Resources"].get("CPU")]
    places = [NodeAffinitySchedulingStrategy(worker, soft=True) for worker in workers]
    mosaics = [Mosaic.options(scheduling_strategy=place).remote() for place in places]
    for sheet in range(rounds):
        started = time.monotonic()
        try:
            tiles = [cut_tile.remote(sheet) for _ in range(3)]
            ray.get([mosaic.add.remote(*tiles) for mosaic in mosaics], timeout=PATIENCE_SECONDS)
            log.info("sheet %d done in %.2f s", sheet, time.monotonic() - started)
        except ray.exceptions.RayError:
            log.exception("sheet %d not done", sheet)
        time.sleep(0.7)


main(sys.argv[1], int(sys.argv[2]))
