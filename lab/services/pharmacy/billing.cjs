// Writes the invoice for the copay.
const bus = require('./bus.cjs');
const { approvedContract, database } = require('./clients.cjs');
const log = require('./logger.cjs');

const db = database();
const check = approvedContract();
const INSERT = 'insert into invoices (rx_id, cents) values ($1, $2) on conflict do nothing';

async function invoice(rx, { correlationId, startedAt }) {
  check(rx);
  const { rowCount } = await db.query(INSERT, [rx.rxId, rx.copayCents]);
  if (rowCount === 0) log.warn('Invoice exists, skipping', { correlationId });
  else log.info('Invoice created', { correlationId, elapsed: Date.now() - startedAt });
}

bus.start({ keys: ['rx.approved'], prefetch: 5, handle: invoice, stats: true });
