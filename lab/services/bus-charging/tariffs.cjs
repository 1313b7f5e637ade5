// The price of electricity at each depot.
const { service, sleep, web } = require('./common.cjs');

const log = service('tariffs');
web((app) =>
  app.get('/prices/:depot', async ({ params: { depot } }, response) => {
    if (Math.random() < 0.008) log.warn(`no day-ahead price for ${depot} at 02:30, using the standard rate`);
    if (Math.random() < 0.003) return response.status(503).json({ error: 'reloading' });
    await sleep(5 + Math.random() * 25);
    response.json({ pence: 14 + depot.length, cheapest: 1 + Math.floor(Math.random() * 4) });
  }),
);
