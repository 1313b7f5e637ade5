"""Who has which mooring, replicated with PySyncObj and served over HTTP: `moorings.py SELF PEER...`.

`moorings.py --office NODE...` is the harbour office that writes to the nodes in turn.
"""
import itertools
import logging
import os
import random
import signal
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, SyncObjException
from pysyncobj.batteries import ReplDict

STATES = ["FOLLOWER", "CANDIDATE", "LEADER"]
REASONS = {code: name for name, code in vars(FAIL_REASON).items() if name.isupper()}
log = logging.getLogger("moorings")
moorings = ReplDict()


class Api(BaseHTTPRequestHandler):
    def do_PUT(self):
        boat = self.rfile.read(int(self.headers["Content-Length"])).decode()
        try:
            moorings.set(self.path, boat, sync=True, timeout=3)
            self.send_response(204)
        except SyncObjException as error:
            log.error("set %s failed: %s", self.path, REASONS.get(error.errorCode, error.errorCode))
            self.send_response(503)
        self.end_headers()

    def log_message(self, *_):
        pass


def watch(raft):
    """The library has no callback for a new leader or for its connections."""
    leader, connected = None, set()
    for tick in itertools.count(1):
        time.sleep(0.5)
        status = raft.getStatus()
        now = {node.id for node in raft.otherNodes if raft.isNodeConnected(node)}
        for peer in sorted(now - connected):
            log.info("peer %s connected", peer)
        for peer in sorted(connected - now):
            log.warning("peer %s disconnected", peer)
        if status["leader"] != leader:
            log.info("leader is now %s (term %d)", status["leader"], status["raft_term"])
        leader, connected = status["leader"], now
        if tick % 30 == 0:
            shown = ("state", "leader", "has_quorum", "raft_term", "commit_idx", "last_applied", "log_len")
            log.info("status: %s", " ".join(f"{key}={status[key]}" for key in shown))


def serve(own, *peers):
    def stop(*_):
        log.info("got SIGTERM, shutting down")
        sys.exit()

    signal.signal(signal.SIGTERM, stop)
    log.info("starting %s with partners %s", own, ", ".join(peers))
    settings = SyncObjConf(
        password=os.environ["CLUSTER_PASSWORD"],
        journalFile="/srv/data/journal",
        fullDumpFile="/srv/data/dump",
        logCompactionMinTime=20,
        onReady=lambda: log.info("in sync with the cluster"),
        onStateChanged=lambda old, new: log.info("raft state %s -> %s", STATES[old], STATES[new]),
    )
    raft = SyncObj(own, peers, settings, consumers=[moorings])
    threading.Thread(target=watch, args=(raft,), daemon=True).start()
    ThreadingHTTPServer(("", 8080), Api).serve_forever()


def assign(node):
    office = logging.getLogger("office")
    for boat in range(900):
        url, began = f"http://{node}:8080/moorings/{random.randrange(80)}", time.monotonic()
        try:
            urlopen(Request(url, f"boat-{boat}".encode(), method="PUT"), timeout=5).close()
            office.info("PUT %s done in %d ms", url, (time.monotonic() - began) * 1000)
        except OSError as error:
            office.error("PUT %s failed: %s", url, error)
        time.sleep(random.uniform(0.8, 1.6))


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    if sys.argv[1] == "--office":
        for name in sys.argv[2:]:
            threading.Thread(target=assign, args=(name,)).start()
    else:
        serve(*sys.argv[1:])
