// Books a charger for each approved plan.
const { broker, database, service } = require('./common.cjs');

const log = service('dispatcher');
const query = database();
const BOOK = 'insert into bookings values ($1, $2, $3) on conflict do nothing returning id';
const publish = broker('dispatcher', {
  'charge/approved': async (plan) => {
    const charger = `${plan.depot}-${(plan.bus % 12) + 1}`;
    const rows = await query(BOOK, plan.id, charger, plan.kw);
    if (rows.length === 0) log.warn(`${plan.id} is booked already`);
    await publish('charge/booked', { ...plan, charger });
    log.info(`booked ${plan.id} on charger ${charger}`);
  },
});
