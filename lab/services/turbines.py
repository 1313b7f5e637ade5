"""A wind farm on librdkafka: `send` publishes readings, `archive` consumes them. The library writes to stderr by itself."""
import logging
import signal
import socket
import sys
import time

from confluent_kafka import Consumer, Producer

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("turbines")
SETTINGS = {"bootstrap.servers": "kafka1:9092,kafka2:9092,kafka3:9092", "client.id": socket.gethostname()}
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))


def send():
    producer = Producer({**SETTINGS, "socket.timeout.ms": 10000, "message.timeout.ms": 20000})
    delivered = []

    def report(error, _message):
        if error:
            log.error("reading not delivered: %s", error)
        else:
            delivered.append(1)

    while True:
        for turbine in range(12):
            producer.produce("readings", key=f"turbine-{turbine}", value=str(time.time()), on_delivery=report)
            time.sleep(0.25)
            producer.poll(0)
        log.info("%d readings delivered", len(delivered))
        delivered.clear()


def archive():
    consumer = Consumer({**SETTINGS, "group.id": "archive", "session.timeout.ms": 10000, "socket.timeout.ms": 10000})
    consumer.subscribe(["readings"], on_assign=lambda _, parts: log.info("assigned %s", [p.partition for p in parts]))
    try:
        while True:
            messages = consumer.consume(100, 3)
            for message in filter(lambda one: one.error(), messages):
                log.error("cannot consume: %s", message.error())
            if messages:
                log.info("%d readings archived", len(messages))
    finally:
        log.info("shutting down")
        consumer.close()


log.info("starting")
send() if sys.argv[1] == "send" else archive()
