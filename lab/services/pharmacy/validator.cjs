// Checks a prescription against the formulary.
const bus = require('./bus.cjs');
const log = require('./logger.cjs');
const db = require('./clients.cjs').database();

async function validate(rx, { correlationId }) {
  const { rows } = await db.query('select max_quantity from formulary where drug = $1', [rx.drug]);
  if (rx.quantity > rows[0].max_quantity) {
    log.warn('Prescription rejected: quantity above formulary limit', { correlationId, drug: rx.drug });
    return bus.publish('rx.rejected', rx, correlationId);
  }
  const refillsLeft = rx.refills?.allowed ?? 0;
  await bus.publish('rx.validated', { ...rx, refillsLeft }, correlationId);
  log.info('Prescription validated', { correlationId });
}

bus.start({ keys: ['rx.received'], prefetch: 10, handle: validate });
