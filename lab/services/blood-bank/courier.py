"""Books a van for each box."""
import json

from shared import boot, consume, transaction

log = boot("courier")


def book(message):
    order = json.loads(message)
    with transaction() as db:
        db.execute("insert into trips (order_id, van) values (%s, %s) on conflict do nothing", (order["id"], order["ward"] % 4))
    log.info("Order %d booked on van %d", order["id"], order["ward"] % 4)


consume("delivery", log, book)
