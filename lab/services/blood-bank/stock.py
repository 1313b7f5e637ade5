"""Counts the bags of each blood group."""
from flask import Flask, abort, request
from shared import boot, serve, transaction

boot("stock")
app = Flask("stock")


@app.post("/reserve/<group>")
def reserve(group):
    with transaction() as db:
        db.execute("update stock set bags = bags - %s where grp = %s returning bags", (request.json["units"], group))
        row = db.fetchone()
    return {"left": row[0]} if row else abort(404)


serve(app)
