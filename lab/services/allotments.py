"""An office of the allotment gardens that keeps its entries in SQLite: allotments.py DATABASE [ROWS TO IMPORT]."""
import logging
import os
import sqlite3
import sys
import time

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("allotments")
db = sqlite3.connect(sys.argv[1], timeout=5)
db.execute("PRAGMA journal_mode=WAL")
db.execute("PRAGMA synchronous=NORMAL")
db.execute("CREATE TABLE IF NOT EXISTS entries (id INTEGER PRIMARY KEY, plot INTEGER, note BLOB)")


def save(rows):
    with db:
        db.executemany("INSERT INTO entries (plot, note) VALUES (?, ?)", [(i, os.urandom(400)) for i in range(rows)])


if len(sys.argv) > 2:
    for _ in range(10):
        save(int(sys.argv[2]) // 10)
        time.sleep(1)
    db.execute("VACUUM")
    log.info("imported %s entries", sys.argv[2])
    sys.exit()

log.info("opened %s", sys.argv[1])
saved = 0
for _ in range(1500):
    try:
        save(1)
        saved += 1
        if saved % 10 == 0:
            log.info("saved %d entries", saved)
    except sqlite3.Error as error:
        log.error("entry not saved: %s", error)
    time.sleep(0.7)
