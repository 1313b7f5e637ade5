"""Makes listings searchable."""
import time

from common import Database, structured
from worker import Worker

log = structured()
db = Database()
INDEX = "INSERT INTO search_index VALUES (%s, to_tsvector(%s)) ON CONFLICT DO NOTHING"


def index(ad):
    began = time.monotonic()
    db.run(INDEX, ad["ref"], ad["title"])
    log.info("listing_indexed", listing=ad["ref"], db_ms=round((time.monotonic() - began) * 1000, 1))


Worker("ads:live", index, batch=10, report=True).run()
