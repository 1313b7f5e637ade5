// Asks the insurers' clearing house what the patient pays.
const bus = require('./bus.cjs');
const { post } = require('./clients.cjs');
const log = require('./logger.cjs');

async function adjudicate(rx, { correlationId, startedAt }) {
  const claim = await post('http://clearinghouse/v2/claims', rx, 4000);
  const copayCents = Math.round(claim.score * 40) * 100;
  const routingKey = await bus.publish('rx.approved', { ...rx, copayCents }, correlationId);
  log.info('claim adjudicated', { correlationId, routingKey, durationMs: Date.now() - startedAt });
}

bus.start({ keys: ['rx.validated'], prefetch: 2, handle: adjudicate, stats: true });
