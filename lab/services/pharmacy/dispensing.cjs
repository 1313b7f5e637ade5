// Books a fill for the robot.
const bus = require('./bus.cjs');
const { approvedContract, database } = require('./clients.cjs');
const log = require('./logger.cjs');

const db = database();
const check = approvedContract();
const INSERT = 'insert into fills (rx_id, drug, quantity) values ($1, $2, $3) on conflict do nothing';

async function dispense(rx, { correlationId }) {
  check(rx);
  log.info('consumed rx.approved', { correlationId });
  const { rowCount } = await db.query(INSERT, [rx.rxId, rx.drug, rx.quantity]);
  if (rowCount === 0) log.warn('fill already exists', { correlationId });
  const routingKey = await bus.publish('rx.dispensed', rx, correlationId);
  log.info('event published', { correlationId, routingKey });
}

bus.start({ keys: ['rx.approved'], prefetch: 10, handle: dispense });
