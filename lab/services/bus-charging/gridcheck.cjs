// Checks each proposal against what the depot's feeder can carry.
const { broker, database, service, sleep } = require('./common.cjs');

const log = service('gridcheck');
const query = database();
const publish = broker('gridcheck', {
  'charge/proposed': async (plan) => {
    const [{ kw }] = await query('select kw from feeders where depot = $1', plan.depot);
    await sleep(plan.round === 1 ? 80 : 900);
    if (plan.kw > kw) {
      log.info(`refused ${plan.id}: ${plan.kw} kW is over the ${kw} kW free at ${plan.depot}`);
      return publish('charge/refused', plan);
    }
    await publish('charge/approved', plan);
    log.info(`approved ${plan.id}: ${plan.kw} kW at ${plan.depot}`);
  },
});
