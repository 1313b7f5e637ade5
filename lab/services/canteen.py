"""The tills of a canteen: each charges meals to cards in CockroachDB, and turns to the next server when its own fails."""
import logging
import random
import subprocess
import sys
import threading
import time

SERVERS = sys.argv[1:]
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(threadName)s %(message)s")


def charge(server, card, cents):
    """Returns what went wrong, or None."""
    address = f"host={server} port=26257 dbname=canteen user=root connect_timeout=4"
    keys = "sslcert=/srv/certs/client.root.crt sslkey=/srv/certs/client.root.key sslmode=require"
    sql = (
        f"UPDATE cards SET cents = cents - {cents} WHERE id = {card};"
        f"INSERT INTO meals (card, cents) VALUES ({card}, {cents})"
    )
    try:
        done = subprocess.run(["psql", f"{address} {keys}", "-c", sql], capture_output=True, text=True, timeout=8)
    except subprocess.TimeoutExpired:
        return "no answer in 8 s"
    return " ".join(done.stderr.split()) if done.returncode else None


def till(turn):
    for _ in range(400):
        server, card, began = SERVERS[turn % len(SERVERS)], random.randint(1, 300), time.time()
        error = charge(server, card, random.randint(250, 900))
        if error is None:
            logging.info("card %d charged via %s in %d ms", card, server, (time.time() - began) * 1000)
        else:
            logging.error("card %d not charged via %s: %s", card, server, error)
            turn += 1
        time.sleep(random.uniform(2, 4))


for number in range(len(SERVERS)):
    threading.Thread(target=till, args=(number,), name=f"till-{number + 1}").start()
