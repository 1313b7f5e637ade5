// Proposes an hour and a power for each bus, and less power when the grid check refuses.
const { broker, service, tariffs } = require('./common.cjs');

const LEAST_KW = 50;
const log = service('scheduler');
const ask = tariffs();

async function propose(wish, kw) {
  const { cheapest } = await ask(`/prices/${wish.depot}`);
  await publish('charge/proposed', { ...wish, kw, hour: cheapest });
  log.info(`proposed ${wish.id}: ${kw} kW from 0${cheapest}:00 at ${wish.depot} (round ${wish.round})`);
}

const publish = broker('scheduler', {
  'charge/wanted': (wish) => propose(wish, wish.kwh > 210 ? 150 : 100),
  'charge/refused': (plan) => propose({ ...plan, round: plan.round + 1 }, Math.max(LEAST_KW, plan.kw - 50)),
});
