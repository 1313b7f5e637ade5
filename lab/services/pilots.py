"""Harbour pilots on IRC: one on each server, who reports to a channel and listens to the others.

python3 pilots.py SERVER...
Ends by itself after twenty minutes.
"""
import logging
import socket
import sys
import threading
import time

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)-7s [%(threadName)s] %(message)s')


def read_until(lines, command):
    """What the server sends up to a command."""
    read = []
    for line in lines:
        if line.startswith('ERROR'):
            raise ConnectionError(line.strip())
        if line.split()[1] == command:
            return read
        read.append(line)
    raise ConnectionError('end of stream')


def talk(server, nick):
    with socket.create_connection((server, 6667), timeout=10) as link, link.makefile() as lines:
        link.sendall(f'NICK {nick}\r\nUSER pilot 0 * :Pilot\r\n'.encode())
        read_until(lines, '001')
        link.sendall(b'JOIN #fairway\r\n')
        logging.info('signed on to %s as %s', server, nick)
        while True:
            time.sleep(4)
            link.sendall(b'PRIVMSG #fairway :on station\r\nPING :round\r\n')
            heard = sum(' PRIVMSG ' in line for line in read_until(lines, 'PONG'))
            logging.info('position sent, %d heard', heard)


def pilot(server, name):
    for session in range(400):
        try:
            talk(server, f'{name}{session}')
        except OSError as error:
            logging.warning('%s:6667: %s', server, error)
        time.sleep(5)


for server, name in zip(sys.argv[1:], ['anke', 'bram', 'cees']):
    threading.Thread(target=pilot, args=(server, name), name=name, daemon=True).start()
    time.sleep(1.3)
time.sleep(1200)
