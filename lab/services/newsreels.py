"""An editing suite of a newsroom: saves cuts to CephFS, adds them to a shared running order, and reads that."""
import logging
import os
import random
import socket
import time

import cephfs

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("newsreels")
SUITE = socket.gethostname()


def mount():
    fs = cephfs.LibCephFS(conffile="/etc/ceph/ceph.conf")
    fs.mount()
    try:
        fs.mkdirs(f"/cuts/{SUITE}", 0o755)
    except cephfs.ObjectExists:
        pass
    log.info("mounted /")
    return fs


def write(fs, path, data, flags):
    fd = fs.open(path, os.O_WRONLY | os.O_CREAT | flags, 0o644)
    try:
        fs.write(fd, data, -1)
        fs.fsync(fd, 0)
    finally:
        fs.close(fd)


def save(fs, number):
    path = f"/cuts/{SUITE}/cut-{number}.edl"
    write(fs, f"{path}.part", os.urandom(random.randint(2000, 30000)), os.O_TRUNC)
    fs.rename(f"{path}.part", path)
    write(fs, "/cuts/running-order", f"{path}\n".encode(), os.O_APPEND)
    fs.stat("/cuts/running-order")


fs = None
for number in range(3000):
    began = time.monotonic()
    try:
        fs = fs or mount()
        save(fs, number)
        log.info("saved cut-%d in %d ms", number, (time.monotonic() - began) * 1000)
    except cephfs.Error as error:
        log.error("could not save cut-%d: %s", number, error)
    with open("/srv/rate") as rate:
        time.sleep(random.uniform(0.5, 1.5) / float(rate.read() or 1))
