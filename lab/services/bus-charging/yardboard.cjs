// Tells the yard's staff where to park each bus.
const { broker, service, sleep } = require('./common.cjs');

const log = service('yardboard');
broker('yardboard', {
  'charge/booked': async ({ id, bus, charger }) => {
    await sleep(30);
    if (Math.random() < 0.02) log.warn(`bus ${bus} has no driver signed on, ${id} shown on the board only`);
    log.info(`shown ${id}: bus ${bus} to ${charger}`);
  },
});
