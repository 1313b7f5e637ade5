"""Finds the buyers who have saved a search that a new listing fits."""
import logging

from common import Database, emit
from worker import Worker

log = logging.getLogger("matcher")
db = Database()


def match(ad):
    buyers = db.run("SELECT buyer FROM saved_searches WHERE max_price >= %s", ad["price"])
    if buyers:
        emit("alerts:due", {"ref": ad["ref"], "buyers": [buyer for (buyer,) in buyers]})
    log.info("%s matches %d saved searches", ad["ref"], len(buyers))


Worker("ads:live", match, batch=10).run()
