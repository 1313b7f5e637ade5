"""Puts ads on the site, in their order: one that cannot be saved is tried until it can."""
import itertools
import logging
import time

from common import Database, emit
from worker import Worker

log = logging.getLogger("publisher")
db = Database()
SAVE = "INSERT INTO listings VALUES (%s, %s, %s, %s) ON CONFLICT DO NOTHING"


def publish(ad):
    row = (ad["ref"], ad["title"], ad["lat"], ad["lon"])
    for tries in itertools.count(1):
        try:
            db.run(SAVE, *row)
            break
        except Exception as error:
            log.warning("Saving %s failed (try %d): %s", ad["ref"], tries, str(error).strip())
            time.sleep(min(0.25 * tries, 2))
    emit("ads:live", ad)
    log.info("Listing %s is live", ad["ref"])


Worker("ads:ready", publish, batch=5).run()
