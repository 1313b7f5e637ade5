"""Refunds through RabbitMQ with pika, reconnecting as in its examples.

python3 refunds.py shop     publishes some two refunds a second; release 1.9.0 renames a field
python3 refunds.py worker   books them in PostgreSQL; release 1.9.0 knows both names
"""
import json
import logging
import os
import random
import signal
import sys
import time
import uuid

import pika
import psycopg2

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger(sys.argv[1])
RELEASE = os.environ["RELEASE"]
LOGIN = f"refunds:{os.environ['BROKER_PASSWORD']}"
OPTIONS = "heartbeat=10&blocked_connection_timeout=10&socket_timeout=5"
BROKERS = [pika.URLParameters(f"amqp://{LOGIN}@{name}/%2F?{OPTIONS}") for name in os.environ["BROKERS"].split()]
db = None


def shop(channel):
    channel.confirm_delivery()
    field = "amount_cents" if RELEASE == "1.9.0" else "cents"
    while True:
        refund = {"id": str(uuid.uuid4()), field: random.randint(100, 9000), "receipt": os.urandom(1500).hex()}
        channel.basic_publish("", "orders", json.dumps(refund), pika.BasicProperties(delivery_mode=2))
        log.info("Published refund %s", refund["id"])
        channel.connection.sleep(random.uniform(0.3, 0.9))


def book(refund):
    global db
    if db is None or db.closed:
        password = os.environ["DATABASE_PASSWORD"]
        db = psycopg2.connect(host="db", user="refunds", password=password, connect_timeout=5)
    cents = refund.get("amount_cents", refund.get("cents")) if RELEASE == "1.9.0" else refund["cents"]
    with db, db.cursor() as cursor:
        cursor.execute(
            "insert into refunds values (%s, %s, %s) on conflict do nothing",
            (refund["id"], cents, refund["receipt"]),
        )
    log.info("Booked refund %s", refund["id"])


def on_message(channel, method, _properties, body):
    try:
        book(json.loads(body))
    except Exception:
        log.exception("Error processing message %s", method.delivery_tag)
        time.sleep(1)
        channel.basic_nack(method.delivery_tag)
    else:
        channel.basic_ack(method.delivery_tag)


def worker(channel):
    channel.basic_qos(prefetch_count=5)
    channel.basic_consume("orders", on_message)
    log.info("Waiting for messages")
    channel.start_consuming()


signal.signal(signal.SIGTERM, signal.default_int_handler)
log.info("Starting, version %s", RELEASE)
connection = None
try:
    while True:
        try:
            connection = pika.BlockingConnection(BROKERS)
            {"shop": shop, "worker": worker}[sys.argv[1]](connection.channel())
        except (pika.exceptions.AMQPError, OSError) as error:
            log.warning("%r, retrying in 3 seconds", error)
            time.sleep(3)
except KeyboardInterrupt:
    log.info("Shutting down")
    if connection and connection.is_open:
        connection.close()
