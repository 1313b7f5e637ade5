"""A payroll office: asks Booth which site holds each ticket, to know where its batches go.

python3 payroll.py SITE...       asks the sites in turn
Ends by itself after 400 rounds.
"""
import logging
import re
import socket
import subprocess
import sys
import time

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
log = logging.getLogger('payroll')
SITES = sys.argv[1:]

for batch in range(400):
    time.sleep(3)
    site = SITES[batch % len(SITES)]
    try:
        answer = subprocess.check_output(['booth', 'list', '-s', socket.gethostbyname(site)],
                                         stderr=subprocess.STDOUT, text=True, timeout=4)
    except subprocess.SubprocessError as error:
        log.error('lookup at %s: %s %s', site, error, ' '.join(str(error.output or '').split()))
        continue
    for ticket, holder in re.findall(r'ticket: (\w+), leader: ([\w.]+)', answer):
        if holder.upper() == 'NONE':
            log.warning('%s batch %d held back, %s names no site for it', ticket, batch, site)
        else:
            log.info('%s batch %d routed to %s', ticket, batch, holder)
