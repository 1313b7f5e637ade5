"""A college enrols students in its directory.

python3 enrolment.py SERVER...       writes to the servers in turn, with the password in PASSWORD
Ends by itself after 1000 students.
"""
import logging
import os
import sys
import time
import uuid
import ldap

logging.basicConfig(level=logging.INFO, format='%(asctime)s - %(name)s - %(levelname)s - %(message)s')
log = logging.getLogger('enrolment')
SERVERS = sys.argv[1:]


def enrol(server, student):
    link = ldap.initialize(f'ldap://{server}')
    link.network_timeout = link.timeout = 4
    link.simple_bind_s('cn=Directory Manager', os.environ['PASSWORD'])
    link.add_s(f'uid={student},ou=people,dc=college,dc=example', [('objectClass', [b'account'])])
    link.unbind_s()


for number in range(1000):
    server, student = SERVERS[number % len(SERVERS)], f's{uuid.uuid4().hex[:7]}'
    try:
        enrol(server, student)
        log.info('enrolled %s on %s', student, server)
    except ldap.LDAPError as error:
        log.error('could not enrol %s on %s: %r', student, server, error)
    time.sleep(1)
