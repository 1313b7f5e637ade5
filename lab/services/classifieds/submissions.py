"""Takes ads over HTTP."""
import logging
import secrets

from common import emit
from flask import Flask, request
from werkzeug.serving import make_server

app = Flask("submissions")
logging.getLogger("werkzeug").setLevel(logging.WARNING)


@app.post("/api/ads")
def submit():
    ad = {**request.get_json(), "ref": f"ad_{secrets.token_hex(4)}"}
    if "price" not in ad:
        app.logger.warning("Refused ad of seller %s with 422: price is missing", ad["seller"])
        return {"error": "price is missing"}, 422
    entry_id = emit("ads:submitted", ad)
    app.logger.info("Queued %s of seller %s as %s", ad["ref"], ad["seller"], entry_id)
    return {"ref": ad["ref"]}, 202


app.logger.info("Serving on port 8000")
make_server("0.0.0.0", 8000, app, threaded=True).serve_forever()
