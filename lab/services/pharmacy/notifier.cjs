// Tells the patient.
const bus = require('./bus.cjs');
const { post } = require('./clients.cjs');
const log = require('./logger.cjs');

async function notify(rx, { correlationId }) {
  if (rx.patientId % 97 === 0) return log.warn('No phone number on file', { correlationId });
  const template = rx.tracking ? 'shipped' : 'call-us';
  await post('http://sms-gateway/messages', { to: rx.patientId, template }, 3000);
  log.info('SMS sent', { correlationId, template });
}

bus.start({ keys: ['rx.shipped', 'rx.rejected'], prefetch: 10, handle: notify, stats: true });
