"""Packs an order into a cool box."""
import json
import time

from shared import boot, consume, queue, transaction

log = boot("packer")


def pack(message):
    order = json.loads(message)
    time.sleep(0.04 * order["units"])
    with transaction() as db:
        db.execute("update orders set state = 'packed' where id = %s", (order["id"],))
    queue.rpush("delivery", message)
    log.info("Packed order %d", order["id"])


consume("packing", log, pack)
