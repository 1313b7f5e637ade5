"""A registry's back office: adds names at the primary, and reads each back from a public server a little later."""
import itertools
import logging
import os
import threading
import time
from pathlib import Path

import dns.message
import dns.query
import dns.rcode
import dns.tsigkeyring
import dns.update

logging.basicConfig(level=logging.INFO, format="[%(asctime)s] %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("registrar")
KEYS = dns.tsigkeyring.from_text({"update-key": os.environ["SECRET"]})
PRIMARY, *PUBLIC = os.environ["SERVERS"].split()


def register(label, server):
    name = f"{label}.coop.example."
    try:
        update = dns.update.Update("coop.example.", keyring=KEYS, keyalgorithm="hmac-sha256")
        update.add(name, 300, "TXT", os.urandom(100).hex())
        code = dns.query.tcp(update, PRIMARY, timeout=4).rcode()
        if code:
            return log.error("update of %s at %s answered with %s", name, PRIMARY, dns.rcode.to_text(code))
        log.info("registered %s", name)
    except Exception as error:
        return log.error("update of %s at %s failed: %r", name, PRIMARY, error)
    time.sleep(10)
    try:
        answer = dns.query.udp(dns.message.make_query(name, "TXT"), server, timeout=2)
        if answer.answer:
            log.info("%s is published on %s", name, server)
        else:
            log.warning("lookup of %s on %s answered with %s", name, server, dns.rcode.to_text(answer.rcode()))
    except Exception as error:
        log.warning("lookup of %s on %s failed: %s", name, server, error)


for number, server in zip(range(1000, 6000), itertools.cycle(PUBLIC)):
    threading.Thread(target=register, args=(f"member{number}", server)).start()
    time.sleep(1 / float(Path("/srv/rate").read_text() or 1))
