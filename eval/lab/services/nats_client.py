"""A client of NATS that speaks the protocol itself.

python3 nats_client.py ROLE HOST [ARGUMENT...], ROLE one of
  publish HOST...            four orders a second into a stream, each acknowledged; next host when the link breaks
  request HOST SUBJECT BODY  prints the answer to one request
  prices HOST                two megabytes of prices a second, for 40 s
  display HOST               subscribes to the prices and reads a fiftieth as fast, for 40 s
Ends by itself after twenty minutes.
"""
import itertools
import json
import logging
import socket
import sys
import time
import uuid

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)-7s %(name)s %(message)s')
log = logging.getLogger('shop')
role = sys.argv[1]


class Connection:
    def __init__(self, host):
        self.socket = socket.create_connection((host, 4222), timeout=3)
        self.buffer, self.inbox = b'', f'_INBOX.{uuid.uuid4().hex}'
        self.line()
        options = {'verbose': False, 'name': f'shop-{role}', 'headers': True, 'no_responders': True}
        self.send(f'CONNECT {json.dumps(options)}\r\nSUB {self.inbox}.* 1')
        self.flush()

    def send(self, text):
        self.socket.sendall(f'{text}\r\n'.encode())

    def line(self):
        while b'\r\n' not in self.buffer:
            more = self.socket.recv(65536)
            if not more:
                raise ConnectionError('nats: unexpected EOF')
            self.buffer += more
        line, self.buffer = self.buffer.split(b'\r\n', 1)
        if line == b'PING':
            self.send('PONG')
        if line.startswith(b'-ERR'):
            raise ConnectionError(f'nats: {line[5:].decode()}')
        return line.decode()

    def request(self, subject, body):
        reply = f'{self.inbox}.{uuid.uuid4().hex}'
        self.send(f'PUB {subject} {reply} {len(body)}\r\n{body}')
        deadline = time.monotonic() + 3
        try:
            while reply not in self.line():
                if time.monotonic() > deadline:
                    raise TimeoutError
        except TimeoutError:
            return {'error': {'description': 'timeout'}}
        answer = self.line()
        if answer.startswith('NATS/1.0 503'):
            return {'error': {'description': 'no responders available for request'}}
        return json.loads(answer)

    def flush(self):
        self.send('PING')
        while self.line() != 'PONG':
            pass


def during(seconds):
    end = time.monotonic() + seconds
    return itertools.takewhile(lambda _: time.monotonic() < end, itertools.count(1))


def publish(*hosts):
    connection, turns = None, itertools.cycle(hosts)
    for number in during(1200):
        try:
            if connection is None:
                host = next(turns)
                connection = Connection(host)
                log.info('connected to nats://%s:4222', host)
            ack = connection.request('orders.new', json.dumps({'order': number, 'note': 'x' * 900}))
            if 'error' in ack:
                log.error('publish of order %d: nats: %s', number, ack['error']['description'])
                time.sleep(1)
                connection.flush()
            elif number % 20 == 0:
                log.info('order %d stored stream=%s seq=%d', number, ack['stream'], ack['seq'])
        except OSError as error:
            log.warning('nats://%s:4222: %s', host, error)
            connection = None
        time.sleep(0.25)


def request(host, subject, body):
    answer = Connection(host).request(subject, body)
    print(json.dumps(answer))
    sys.exit('error' in answer)


def prices(host):
    connection = Connection(host)
    connection.socket.settimeout(20)
    for _ in during(40):
        connection.send(f'PUB prices 200000\r\n{"7" * 200000}')
        connection.flush()
        time.sleep(0.1)


def display(host):
    for _ in during(40):
        connection = Connection(host)
        connection.send('SUB prices 2')
        try:
            for _ in during(10):
                connection.socket.recv(4000)
                connection.send('PONG')
                time.sleep(0.1)
        except OSError as error:
            log.warning('price display: nats://%s:4222: %s', host, error)


{'publish': publish, 'request': request, 'prices': prices, 'display': display}[role](*sys.argv[2:])
