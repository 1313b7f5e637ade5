"""Sends the alerts."""
import logging

import requests
from worker import Worker

log = logging.getLogger("mailer")
provider = requests.Session()


def send(alert):
    answer = provider.post("http://mail-api/v3/send", json=alert, timeout=10)
    answer.raise_for_status()
    log.info("Sent alert for %s to %d recipients", alert["ref"], len(alert["buyers"]))


Worker("alerts:due", send, batch=20, report=True).run()
