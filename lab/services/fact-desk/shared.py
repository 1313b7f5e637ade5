"""What the programs of the fact desk share: logging, Redis, an orderly end."""
import logging
import os
import signal
import socket
import threading

import redis

NAME = socket.gethostname()
BUILD = os.environ.get("BUILD")
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)-7s %(name)s: %(message)s")
store = redis.Redis("redis", decode_responses=True, socket_timeout=4, socket_connect_timeout=3)
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
