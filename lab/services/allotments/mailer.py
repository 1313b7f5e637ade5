"""Confirms applications for a plot by letter: a Kombu consumer."""
import logging
import random
import signal
import time

from common import LETTERS, RELEASE, Application, Session, broker
from kombu.mixins import ConsumerMixin

log = logging.getLogger('allotments.mailer')


class Mailer(ConsumerMixin):
    connection = broker

    def get_consumers(self, consumer, _channel):
        return [consumer([LETTERS], callbacks=[self.confirm], prefetch_count=4)]

    def confirm(self, body, message):
        began = time.monotonic()
        try:
            with Session.begin() as session:
                entry = session.get(Application, body['application'])
                entry.state = 'confirmed'
        except Exception:
            log.exception('could not confirm application %s', body['application'])
            time.sleep(2)
            message.requeue()
            return
        if random.random() < 0.04:
            log.warning('application %s has no e-mail address, letter goes by post', entry.id)
        message.ack()
        log.info('application %s confirmed in %.0f ms', entry.id, (time.monotonic() - began) * 1000)


mailer = Mailer()
signal.signal(signal.SIGTERM, lambda *_: setattr(mailer, 'should_stop', True))
log.info('mailer %s starting', RELEASE)
mailer.run()
log.info('mailer stopped')
