"""The instance that holds the lease in etcd releases new orders for packing."""
import json
import os
import time

import etcd
from shared import boot, queue, transaction

KEY, TTL, ME = "/planner/leader", 10, os.uname().nodename
log = boot("planner")
members = tuple((f"etcd-{i}", 2379) for i in (1, 2, 3))


def release():
    with transaction() as db:
        db.execute("update orders set state = 'released' where state = 'new' returning id, ward, units")
        rows = db.fetchall()
        if rows:
            queue.rpush("packing", *[json.dumps(dict(zip(("id", "ward", "units"), row))) for row in rows])
            log.info("Released %d orders for packing", len(rows))


client, leading = None, False
try:
    while True:
        try:
            client = client or etcd.Client(host=members, allow_reconnect=True, read_timeout=3)
            client.write(KEY, ME, ttl=TTL, **({"prevValue": ME} if leading else {"prevExist": False}))
            if not leading:
                log.info("Acquired leadership")
            leading = True
        except etcd.EtcdAlreadyExist:
            pass
        except etcd.EtcdException as error:
            log.warning("Lost leadership: %s" if leading else "Leader election failed: %s", error)
            client, leading = None, False
        try:
            if leading:
                release()
        except Exception:
            log.exception("Planning round failed")
        time.sleep(2)
finally:
    if leading:
        client.delete(KEY, prevValue=ME)
        log.info("Released leadership")
