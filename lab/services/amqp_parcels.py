"""A parcel service on RabbitMQ, over TLS; it goes on to the next broker when one fails. No log.

python3 amqp_parcels.py ROLE HOST..., ROLE one of
  scanner   4 confirmed scans a second to a topic exchange
  tracker   acknowledges the scans of a quorum queue
  labels    large messages to a queue that nobody reads
Ends by itself after ten minutes.
"""
import itertools
import os
import ssl
import sys
import time
import pika

role, *hosts = sys.argv[1:]
end = time.monotonic() + 600
context = ssl.create_default_context(cafile='/srv/tls/ca.pem')
LASTING = pika.BasicProperties(delivery_mode=2)


def connect(host):
    return pika.BlockingConnection(pika.ConnectionParameters(
        host, 5671, 'parcels', pika.PlainCredentials('sorting', 'conveyor'), heartbeat=30, socket_timeout=4,
        ssl_options=pika.SSLOptions(context, host), client_properties={'connection_name': role}))


def work(connection):
    channel = connection.channel()
    channel.confirm_delivery()
    channel.exchange_declare('scans', 'topic', durable=True)
    for queue in ('tracking', 'billing'):
        channel.queue_declare(queue, durable=True, arguments={'x-queue-type': 'quorum', 'x-delivery-limit': 5})
        channel.queue_bind(queue, 'scans', 'hub.#')
        if role == 'tracker':
            channel.basic_consume(queue, lambda _, method, *rest: channel.basic_ack(method.delivery_tag))
    if role == 'labels':
        channel.queue_declare('labels', durable=True)
    while time.monotonic() < end:
        if role == 'scanner':
            channel.basic_publish('scans', 'hub.inbound', os.urandom(300), LASTING)
        if role == 'labels':
            channel.basic_publish('', 'labels', os.urandom(1_000_000))
        connection.sleep(0.04 if role == 'labels' else 0.25)


for host in itertools.cycle(hosts):
    if time.monotonic() > end:
        break
    try:
        work(connect(host))
    except (pika.exceptions.AMQPError, OSError):
        time.sleep(1)
