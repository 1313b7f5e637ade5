"""Keeps out spam and banned sellers."""
from common import Database, emit, structured
from worker import Worker

log = structured()
db = Database()


def screen(ad):
    banned = db.run("SELECT 1 FROM banned_sellers WHERE seller = %s", ad["seller"])
    if banned or "crypto" in ad["title"]:
        log.warning("ad_blocked", ad=ad["ref"], rule="banned_seller" if banned else "keyword")
        return
    emit("ads:screened", ad)
    log.info("ad_screened", ad=ad["ref"], verdict="ok")


Worker("ads:submitted", screen, batch=5).run()
