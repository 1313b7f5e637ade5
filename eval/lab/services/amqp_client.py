"""Sends to a queue of RabbitMQ or receives from it; logs in pino's JSON, as the Node.js services here do.

python3 amqp_client.py ROLE HOST [BYTES], ROLE one of
  publisher     4 confirmed messages a second, numbered
  consumer      acknowledges each message, names those that it never saw
  careless      takes messages without acknowledging, and loses its connection every 5 s with what it had fetched
  refuser       as a consumer, but fails at every 50th message and puts it back into the queue, for ever
  bulk          large messages as fast as the broker takes them
  invoicer      as a consumer, but works on a message for 35 s before it acknowledges, and answers heartbeats
  renderer      the same, and answers no heartbeats meanwhile
  notifier      opens a channel for each notice and closes none
  billing       declares the queue with other arguments than it has
  leaker        opens connections and keeps them
Ends by itself after twenty minutes. Another password than the default comes in the variable PASSWORD.
"""
import json
import os
import sys
import time
import pika

role, host = sys.argv[1:3]
size = int(sys.argv[3]) if len(sys.argv) > 3 else 40
end = time.monotonic() + 1200
QUEUE = 'orders'


def log(level, message, **more):
    now = time.time()
    stamp = time.strftime('%Y-%m-%dT%H:%M:%S', time.gmtime(now)) + '.%03dZ' % (now % 1 * 1000)
    row = {'level': level, 'time': stamp, 'pid': os.getpid(), 'hostname': 'client', 'name': 'client', 'role': role,
           'host': host}
    print(json.dumps({**row, **more, 'msg': message}, separators=(',', ':')), flush=True)


def connect():
    login = pika.PlainCredentials('guest', os.environ.get('PASSWORD', 'guest'))
    where = pika.ConnectionParameters(host, credentials=login, heartbeat=10, socket_timeout=4,
                                      blocked_connection_timeout=30, client_properties={'connection_name': role})
    return pika.BlockingConnection(where)


def publish(channel, pause):
    global sent
    while time.monotonic() < end:
        channel.basic_publish('', QUEUE, b'x' * size, pika.BasicProperties(message_id='m-%d' % sent, delivery_mode=2),
                              mandatory=True)
        sent += 1
        if sent % 20 == 0:
            log(30, 'publisher stats', published=sent)
        time.sleep(pause)


def consume(channel):
    global last
    channel.basic_qos(prefetch_count=50 if role == 'careless' else 5)
    since = time.monotonic()
    for method, properties, _ in channel.consume(QUEUE, auto_ack=role == 'careless', inactivity_timeout=1):
        if time.monotonic() > end:
            return
        if role == 'careless' and time.monotonic() - since > 5:
            raise ConnectionResetError('connection lost')
        if method is None:
            continue
        number = int(properties.message_id[2:])
        if role == 'refuser' and number % 50 == 0:
            log(50, 'order failed, put back into the queue', messageId=properties.message_id,
                redelivered=method.redelivered, err='unknown currency')
            channel.basic_nack(method.delivery_tag, requeue=True)
            time.sleep(0.1)
            continue
        if number > last + 1:
            log(50, 'messages missing', expected='m-%d' % (last + 1), got=properties.message_id)
        if method.redelivered or number <= last:
            log(40, 'message delivered again', messageId=properties.message_id)
        last = max(last, number)
        if role == 'invoicer':
            channel.connection.sleep(35)
        if role == 'renderer':
            time.sleep(35)
        if role != 'careless':
            channel.basic_ack(method.delivery_tag)
        log(30, 'order processed', messageId=properties.message_id, redelivered=method.redelivered)


sent, last, kept = 1, 0, []
while time.monotonic() < end:
    try:
        connection = connect()
        if role == 'leaker':
            kept.append(connection)
            if len(kept) % 20 == 0:
                log(30, 'connections open', open=len(kept))
            time.sleep(0.05)
            continue
        log(30, 'connected')
        channel = connection.channel()
        channel.confirm_delivery()
        while role == 'notifier':
            connection.channel().basic_publish('amq.fanout', '', b'sent')
            connection.sleep(0.05)
        if role == 'billing':
            channel.queue_declare(QUEUE, durable=True, arguments={'x-message-ttl': 60000})
        if role in ('publisher', 'bulk'):
            publish(channel, 0.25 if role == 'publisher' else 0)
        else:
            consume(channel)
    except (pika.exceptions.AMQPError, OSError) as error:
        log(50, 'broker not reached' if not isinstance(error, ConnectionResetError) else 'connection lost',
            err='%s: %s' % (type(error).__name__, error))
        time.sleep(1)
