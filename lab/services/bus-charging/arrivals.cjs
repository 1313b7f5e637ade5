// Takes a bus's wish for charge when it comes into a depot.
const { randomBytes } = require('node:crypto');
const { broker, database, service, sleep, tariffs, web } = require('./common.cjs');

const log = service('arrivals');
const [publish, query, ask] = [broker('arrivals'), database(), tariffs()];
const late = () => sleep(5000).then(() => Promise.reject(new Error('publish timed out after 5000 ms')));

web((app) =>
  app.post('/arrivals', async ({ body: { bus, depot, soc } }, response) => {
    if (!(soc >= 0 && soc <= 100)) {
      log.warn(`bus ${bus} reports an implausible state of charge: ${soc}`);
      return response.status(422).json({ error: 'soc' });
    }
    const wish = { id: `chg-${randomBytes(4).toString('hex')}`, bus, depot, kwh: (100 - soc) * 3, round: 1 };
    const { pence } = await ask(`/prices/${depot}`);
    await query('insert into wishes values ($1, $2, $3)', wish.id, bus, wish.kwh);
    await Promise.race([publish('charge/wanted', wish), late()]);
    log.info(`accepted ${wish.id}: bus ${bus} at ${depot} needs ${wish.kwh} kWh`);
    response.status(202).json({ id: wish.id, estimate: pence * wish.kwh });
  }),
);
