"""Takes orders for which there is stock."""
import requests
from flask import Flask, request
from shared import boot, serve, transaction

log = boot("orders")
app = Flask("orders")


@app.post("/orders")
def create():
    order = request.json
    answer = requests.post(f"http://stock:8000/reserve/{order['group']}", json=order, timeout=(2, 5))
    if answer.status_code == 404:
        log.warning("Rejected order of ward %s: unknown group %s", order["ward"], order["group"])
        return {"error": "unknown group"}, 422
    answer.raise_for_status()
    with transaction() as db:
        db.execute("insert into orders (ward, grp, units, note) values (%(ward)s, %(group)s, %(units)s, %(note)s) returning id", order)
        (number,) = db.fetchone()
    log.info("Order %d accepted: %d x %s for ward %s", number, order["units"], order["group"], order["ward"])
    return {"id": number}, 201


serve(app)
