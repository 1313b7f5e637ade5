"""What is not the desk's: a stand-in for the model's API, and editors who send claims. /srv/pace tunes both."""
import contextlib
import json
import random
import sys
import time
from pathlib import Path

from flask import Flask, request
from shared import stopping, store

app = Flask("model")
TOOLS = {"researcher": "search_archive", "writer": "check_style"}
CLAIMS = ["rents doubled", "the bridge cost 40m", "turnout fell", "the river is cleaner"]


def pace():
    return float(Path("/srv/pace").read_text() or 1)


@app.post("/v1/messages")
def messages():
    if request.headers["Authorization"] != "Bearer key-2":
        return {"error": "invalid_api_key"}, 401
    if random.random() < 0.01:
        return {"error": "overloaded"}, 503
    time.sleep(random.uniform(0.1, 0.3) * pace())
    body = request.json
    text = body["messages"][0]
    if body["role"] == "reviewer":
        text = "revise" if body["prompt"] == "v8" or random.random() < 0.1 else "approve"
    elif len(body["messages"]) == 1:
        return {"tool": TOOLS[body["role"]], "input": {"text": text}}
    return {"text": text, "tokens": random.randrange(300, 2200)}


if sys.argv[1] == "model":
    app.run("0.0.0.0", 8080)
while not stopping.wait(random.uniform(0.6, 1.4) / pace()):
    with contextlib.suppress(Exception):
        store.rpush("inbox", json.dumps({"text": random.choice(CLAIMS)}))
