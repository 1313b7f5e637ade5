// Prices a call-out by the rates in the database, which Redis keeps for a few seconds.
const Redis = require('ioredis');
const { database, serve } = require('./shared.cjs');

const db = database();
const cache = new Redis({ host: 'cache', commandTimeout: 2000 });

serve((app) => {
  app.post('/quotes', async ({ body: { district, lock } }) => {
    const key = `quote:${district}:${lock}`;
    const kept = await cache.get(key);
    if (kept) return { pence: Number(kept) };
    const rate = await db('rates').where({ lock }).first();
    const pence = rate.pence + district * 150;
    await cache.set(key, pence, 'EX', 8);
    return { pence };
  });
});
