"""The agents' tools: a search of the archive, a check of the house style."""
import logging
import random
import signal
import sys
import time

from flask import Flask, request
from shared import BUILD

app = Flask("tools")
log = logging.getLogger("desk.tools")


@app.post("/tools/search_archive")
def search_archive():
    time.sleep(random.uniform(0.03, 0.15))
    hits = random.randrange(15)
    if not hits:
        log.warning("No documents for %r", request.json["text"])
    return {"hits": hits}


@app.post("/tools/check_style")
def check_style():
    return {"words": len(request.json["text"].split())}


signal.signal(signal.SIGTERM, lambda *_: sys.exit())
log.info("Starting tool server %s", BUILD)
app.run("0.0.0.0", 8080)
