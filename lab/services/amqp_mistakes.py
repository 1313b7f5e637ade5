"""Programs that meet the usual troubles with RabbitMQ; each connects anew after an error.

python3 amqp_mistakes.py ROLE HOST, ROLE one of
  scanner   publishes a scan of 2 MB, until the broker takes it
  packer    takes five orders at a time and acknowledges the last of them twice, before the others
  mailer    publishes to the durable classic queue `mails`, and empties it
"""
import logging
import sys
import time
import pika

role, host = sys.argv[1:3]
logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
logging.getLogger('pika').setLevel(logging.CRITICAL)
log = logging.getLogger(role)


def scanner(channel):
    channel.basic_publish('', 'orders', b'x' * 2_000_000, pika.BasicProperties(message_id='m-0'))


def packer(channel):
    channel.basic_qos(prefetch_count=5)
    for method, properties, _ in channel.consume('orders'):
        log.info('packed order %s (redelivered=%s)', properties.message_id, method.redelivered)
        if method.delivery_tag == 5:
            channel.basic_ack(5)
            channel.basic_ack(5)


def mailer(channel):
    channel.queue_declare('mails', durable=True)
    for number in range(1, 600):
        channel.basic_publish('', 'mails', b'hello', pika.BasicProperties(delivery_mode=2), mandatory=True)
        channel.basic_get('mails', auto_ack=True)
        if number % 5 == 0:
            log.info('%d mails sent', number)
        channel.connection.sleep(0.5)


for _ in range(300):
    try:
        with pika.BlockingConnection(pika.ConnectionParameters(host)) as connection:
            opened = connection.channel()
            opened.confirm_delivery()
            globals()[role](opened)
    except (pika.exceptions.AMQPError, OSError) as error:
        log.error('%r', error)
    time.sleep(2)
