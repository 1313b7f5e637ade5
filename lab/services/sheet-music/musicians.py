"""The shop's customers; /srv/rate says how many requests a second they make."""
import contextlib
import pathlib
import random
import threading
import time
import urllib.request

SCORE = b"<score>" + b"<measure><note>C4</note><note>E4</note></measure>" * 120 + b"</score>"


def ask(path, body):
    with contextlib.suppress(OSError):
        urllib.request.urlopen(f"http://shop:8080{path}", body, timeout=15).read()


for i in range(20000):
    time.sleep(random.expovariate(float(pathlib.Path("/srv/rate").read_text() or 1)))
    dice = random.random()
    request = (f"/scores?work={random.randint(1, 500)}", SCORE[:900] if dice > 0.985 else SCORE)
    if dice < 0.02:
        request = ("/robots.txt", None)
    elif dice < 0.3:
        request = (f"/scores/{random.randint(1, i // 2 + 1)}", None)
    threading.Thread(target=ask, args=request).start()
