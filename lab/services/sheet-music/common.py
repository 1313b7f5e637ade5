"""What the services of the sheet music shop share: logging, tables, the store, the broker."""
import logging
import os
import signal
import socket
import sys

import peewee
from playhouse.pool import PooledMySQLDatabase

ME = socket.gethostname()
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s [%(name)s] %(message)s")
log = logging.getLogger(ME.split("-")[0])
log.info("starting, version %s", os.environ["VERSION"])
signal.signal(signal.SIGTERM, lambda *_: (log.info("SIGTERM received, shutting down"), sys.exit(0)))

db = PooledMySQLDatabase(
    "music", host="db", user="music", password=os.environ["DB_PASSWORD"],
    max_connections=16, stale_timeout=20, connect_timeout=3, read_timeout=6,
)


class Score(peewee.Model):
    work = peewee.IntegerField()
    source = peewee.CharField()
    state = peewee.CharField(default="new")

    class Meta:
        database = db


class Work(peewee.Model):
    free = peewee.BooleanField()

    class Meta:
        database = db


def store():
    import boto3
    from botocore.config import Config

    return boto3.client(
        "s3", endpoint_url="http://store:9000",
        config=Config(connect_timeout=2, read_timeout=3, retries={"max_attempts": 1}),
    )


def broker(subscribe=None):
    import paho.mqtt.client as mqtt

    def connected(client, _data, _flags, code):
        log.info("broker: %s", mqtt.connack_string(code))
        if subscribe:
            client.subscribe(subscribe, qos=1)

    def disconnected(_client, _data, code):
        if code:
            log.warning("disconnected from broker: %s", mqtt.error_string(code))

    client = mqtt.Client(ME)
    client.enable_logger()
    client.on_connect, client.on_disconnect = connected, disconnected
    client.reconnect_delay_set(1, 8)
    client.connect("broker", keepalive=10)
    return client


def serve(routes):
    import falcon
    import waitress
    from paste.translogger import TransLogger

    app = falcon.App()
    for path, resource in routes.items():
        app.add_route(path, resource)
    waitress.serve(TransLogger(app, setup_console_handler=False), listen="0.0.0.0:8080", threads=8)
