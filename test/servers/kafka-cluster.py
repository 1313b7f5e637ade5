"""Runs the mock cluster of librdkafka with one broker on loopback, and a client through a relay.

Prints the broker's port, and reads that of the relay, which the broker then advertises.
"""

import ctypes
import sys

HOST = "127.0.0.1"
PRODUCE = 0
TOPIC_AUTHORIZATION_FAILED = 29
client, secret = sys.argv[1:]

library = ctypes.CDLL(f"{sys.prefix}/lib/librdkafka.so.1")
for name in ("conf_new", "new", "mock_cluster_new"):
    getattr(library, f"rd_kafka_{name}").restype = ctypes.c_void_p
library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
handle = library.rd_kafka_new(0, ctypes.c_void_p(library.rd_kafka_conf_new()), None, ctypes.c_size_t(0))
cluster = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(ctypes.c_void_p(handle), 1))
for topic in (b"orders", b"user.api_key"):
    library.rd_kafka_mock_topic_create(cluster, topic, 1, 1)
library.rd_kafka_mock_group_initial_rebalance_delay_ms(cluster, 0)
print(library.rd_kafka_mock_cluster_bootstraps(cluster).decode().split(":")[1], flush=True)
port = int(input())
library.rd_kafka_mock_broker_set_host_port(cluster, 1, HOST.encode(), port)
address = f"{HOST}:{port}"


def refuse_next_produce():
    library.rd_kafka_mock_push_request_errors(cluster, PRODUCE, ctypes.c_size_t(1), TOPIC_AUTHORIZATION_FAILED)


def with_confluent():
    from confluent_kafka import Consumer, Producer

    def send(topic, value, **settings):
        producer = Producer({"bootstrap.servers": address, **settings})
        if "transactional.id" in settings:
            producer.init_transactions()
            producer.begin_transaction()
        producer.produce(topic, value, "k7")
        producer.flush()
        if "transactional.id" in settings:
            producer.commit_transaction()

    send("orders", "paid", **{"transactional.id": "billing"})
    send("orders", "z" * 99, **{"compression.type": "zstd"})
    send("user.api_key", secret)
    send("orders", "quiet", acks=0)
    consumer = Consumer({"bootstrap.servers": address, "group.id": "mail", "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders", "user.api_key"])
    for _ in range(4):
        consumer.poll()
    consumer.commit(asynchronous=False)
    consumer.close()
    refuse_next_produce()
    send("orders", "refused")


def with_kafka_python():
    from kafka import KafkaConsumer, KafkaProducer

    def send(topic, value, **settings):
        producer = KafkaProducer(bootstrap_servers=address, **settings)
        producer.send(topic, value.encode(), b"k7")
        producer.flush()
        producer.close()

    send("orders", "paid")
    send("orders", "z" * 99, compression_type="gzip")
    send("user.api_key", secret)
    consumer = KafkaConsumer(
        "orders", "user.api_key", bootstrap_servers=address, group_id="mail", auto_offset_reset="earliest"
    )
    for _ in range(3):
        next(consumer)
    consumer.commit()
    consumer.close()
    refuse_next_produce()
    send("orders", "refused")


{"confluent-kafka": with_confluent, "kafka-python": with_kafka_python}[client]()
