"""A veterinary practice whose staff file lab results in their IMAP mailboxes, through each server in turn.

python3 vets.py PASSWORD SERVER...
Ends by itself after twenty minutes.
"""
import imaplib
import logging
import sys
import threading
import time

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s vets.%(threadName)s - %(message)s')
password, *servers = sys.argv[1:]


def work(user, first):
    for number in range(first, first + 200):
        server = servers[number % len(servers)]
        try:
            with imaplib.IMAP4(server, timeout=12) as imap:
                imap.login(user, password)
                status, answer = imap.append('INBOX', None, None, b'Subject: result %d\r\n\r\nAttached.\r\n' % number)
            if status != 'OK':
                raise imaplib.IMAP4.error(answer[0].decode())
            logging.info('result %d filed via %s', number, server)
        except (OSError, imaplib.IMAP4.error) as error:
            logging.error('result %d via %s: %s', number, server, error)
        time.sleep(6)


for i, name in enumerate(['ada', 'boris', 'chloe', 'dirk', 'eva', 'femke']):
    threading.Thread(target=work, args=(name, i * 1000), name=name, daemon=True).start()
    time.sleep(1)
time.sleep(1200)
