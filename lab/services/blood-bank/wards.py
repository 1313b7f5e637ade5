"""The load: as many orders a second as /srv/rate says, a few with a mistyped group."""
import random
import threading
import time
from pathlib import Path

import requests


def order():
    group = "0+" if random.random() < 0.02 else random.choice(["O+", "O-", "A+", "A-", "B+", "AB+"])
    body = {"ward": random.randint(1, 30), "group": group, "units": random.randint(1, 4), "note": random.randbytes(400).hex()}
    requests.post("http://portal:8000/orders", json=body, timeout=15)


for _ in range(5000):
    threading.Thread(target=order).start()
    time.sleep(random.uniform(0.5, 1.5) / float(Path("/srv/rate").read_text() or 2))
