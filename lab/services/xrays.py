"""A dental practice that stores its X-ray pictures in a pool of Ceph, and reads each back."""
import logging
import os
import threading
import time

import rados

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s xrays: %(message)s")


def store(pool, name):
    began = time.time()
    try:
        pool.write_full(name, os.urandom(48_000))
        pool.read(name)
        logging.info("stored %s in %d ms", name, (time.time() - began) * 1000)
    except rados.Error as error:
        logging.error("%s: %s", name, error)


with rados.Rados(conffile="/etc/ceph/ceph.conf", conf={"rados_osd_op_timeout": "40"}) as cluster:
    pictures = cluster.open_ioctx("xrays")
    for number in range(1200):
        threading.Thread(target=store, args=(pictures, f"picture-{number:05}")).start()
        time.sleep(1)
