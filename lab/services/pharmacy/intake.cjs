// Takes prescriptions over HTTP.
const { randomBytes } = require('node:crypto');
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const bus = require('./bus.cjs');
const log = require('./logger.cjs');

async function accept(request, response) {
  const startedAt = Date.now();
  const correlationId = randomBytes(6).toString('hex');
  const body = await json(request).catch(() => ({}));
  const reply = (statusCode) => {
    response.writeHead(statusCode).end();
    return { correlationId, source: body.source, statusCode, responseTime: Date.now() - startedAt };
  };
  if (!body.patientId) return log.warn('bad request: patientId is required', reply(400));
  try {
    await bus.publish('rx.received', { rxId: `RX${correlationId}`, ...body }, correlationId);
    log.info('prescription accepted', reply(202));
  } catch (err) {
    log.error('failed to publish rx.received', { ...reply(503), error: err.message });
  }
}

bus.start().then(() => createServer(accept).listen(8000, () => log.info('listening', { port: 8000 })));
