"""Programs of a fleet of lorries that talk to NATS; they write no log.

python3 nats_fleet.py ROLE HOST..., ROLE one of
  track HOST...              stores positions and each lorry's last one, takes them off the queue; next host on trouble
  ask HOST SUBJECT BODY      prints JetStream's answer to one request
  leak HOST                  opens ten connections a second and closes none
  cameras HOST               four megabytes of pictures a second
  viewer HOST                subscribes to the pictures and reads far too slowly, again when it is dropped
Ends by itself after ten minutes.
"""
import contextlib
import itertools
import json
import signal
import socket
import sys
import time
import uuid


class Link:
    def __init__(self, host):
        self.socket = socket.create_connection((host, 14222), timeout=2)
        self.input, self.inbox = self.socket.makefile('rb'), f'_INBOX.{uuid.uuid4().hex}'
        hello = {'verbose': False, 'user': 'fleet', 'pass': 'diesel', 'name': sys.argv[1], 'lang': 'python3', 'version': '1.4.0'}
        self.send(f'CONNECT {json.dumps(hello)}\r\nSUB {self.inbox} 1')

    def send(self, text):
        self.socket.sendall(f'{text}\r\n'.encode())

    def ask(self, subject, body):
        """The answer's words (the fourth is where to acknowledge it) and its body."""
        self.send(f'PUB {subject} {self.inbox} {len(body)}\r\n{body}')
        for line in self.input:
            words = line.decode().split()
            if words == ['PING']:
                self.send('PONG')
            if words[0] == 'MSG':
                return words, self.input.read(int(words[-1]) + 2).decode()
        raise ConnectionError


def track(*hosts):
    for host in itertools.cycle(hosts):
        with contextlib.suppress(OSError):
            link = Link(host)
            for number in itertools.count():
                position = json.dumps({'lorry': number % 40, 'trace': '52.1,4.3;' * 150})
                link.ask(f'gps.{number % 40}', position)
                link.ask(f'$KV.lorries.{number % 40}', position)
                words, _ = link.ask('$JS.API.CONSUMER.MSG.NEXT.positions.eta', '{"batch":1,"expires":1500000000}')
                if len(words) == 5:
                    link.send(f'PUB {words[3]} 0\r\n')
                time.sleep(0.4)
        link = None
        time.sleep(2)


def ask(host, subject, body):
    _, answer = Link(host).ask(f'$JS.API.{subject}', body)
    print(answer)
    sys.exit('error' in json.loads(answer))


def leak(host):
    links = []
    while True:
        with contextlib.suppress(OSError):
            links.append(Link(host))
        time.sleep(0.1)


def cameras(host):
    link = Link(host)
    while True:
        link.send(f'PUB camera.front 400000\r\n{"j" * 400000}')
        time.sleep(0.1)


def viewer(host):
    while True:
        with contextlib.suppress(OSError):
            link = Link(host)
            link.send('SUB camera.* 2')
            while link.socket.recv(2000):
                link.send('PONG')
                time.sleep(0.2)


signal.alarm(600)
{'track': track, 'ask': ask, 'leak': leak, 'cameras': cameras, 'viewer': viewer}[sys.argv[1]](*sys.argv[2:])
