// Takes the notices that procurement portals push, and opens a tender for each.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { join, shortId } = require('./agent.cjs');
const log = require('./logs.cjs').pino();

join(log).then(({ hand }) => {
  createServer(async (request, response) => {
    const notice = await json(request).catch(() => ({}));
    if (!notice.document) {
      log.warn('notice without a document ignored', { portal: notice.portal });
      return response.writeHead(422).end();
    }
    const tender = `TND-${shortId().toUpperCase()}`;
    try {
      const job = await hand('fetch', tender, notice);
      log.info('notice accepted', { tender, job, portal: notice.portal });
      response.writeHead(202).end();
    } catch (err) {
      log.error('could not queue notice', { tender, error: `${err.name}: ${err.message}` });
      response.writeHead(503).end();
    }
  }).listen(8000, () => log.info('webhook listening on :8000'));
});
