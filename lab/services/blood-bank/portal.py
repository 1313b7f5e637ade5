"""Where hospitals order; passes each order to one of the order services."""
import random

import requests
from flask import Flask, request
from shared import boot, serve

log = boot("portal")
app = Flask("portal")


@app.post("/orders")
def order():
    for upstream in random.sample(["orders-1", "orders-2"], 2):
        try:
            answer = requests.post(f"http://{upstream}:8000/orders", json=request.json, timeout=(2, 6))
            return answer.content, answer.status_code
        except requests.ConnectionError as error:
            log.warning("Trying next upstream: %s", error)
        except requests.Timeout as error:
            log.error("Order request failed: %s", error)
            return {"error": "try again"}, 504
    return {"error": "try again"}, 502


serve(app)
