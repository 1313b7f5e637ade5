// Buys a label from the carrier.
const bus = require('./bus.cjs');
const { post } = require('./clients.cjs');
const log = require('./logger.cjs');

async function buyLabel(rx, recipient, { correlationId, startedAt }) {
  const label = await post('http://carrier/v1/labels', recipient, 3000);
  await bus.publish('rx.shipped', { ...rx, tracking: label.id }, correlationId);
  log.info('label created', { correlationId, tracking: label.id, durationMs: Date.now() - startedAt });
}

function ship(rx, context) {
  const recipient = { zip: rx.address.zip, name: decodeURIComponent(rx.address.name) };
  return buyLabel(rx, recipient, context);
}

bus.start({ keys: ['rx.dispensed'], prefetch: 4, handle: ship });
