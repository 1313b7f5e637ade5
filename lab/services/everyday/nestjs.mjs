// Everyday incidents of the system `nestjs`.
import { signal } from '../../network.mjs';
import { COPED, causing, edit, edited, everyday, SWITCH } from './shared.mjs';

const FILE = 'main.mjs';
const CREATE = 'const id = crypto.randomUUID().slice(0, 8);';
const CARDPAY = `require('http').createServer((request, answer) => {
  const fails = require('fs').existsSync('${SWITCH}') && Math.random() < 0.6;
  setTimeout(() => answer.writeHead(fails ? 502 : 201).end(), 60);
}).listen(80)`;

/** Sends the gateway one of these requests, given as arguments of curl, every so many seconds. */
function keepAsking(lab, seconds, requests) {
  const turns = requests.map((request) => `curl -sm 8 --noproxy '*' ${request}; sleep ${seconds};`);
  lab.start(lab.host('client'), ['sh', '-c', `for i in $(seq 200); do ${turns.join(' ')} done`], {
    log: null,
  });
}

/** Payments has its cards charged by a third party, whose logs nobody here has. */
async function addCardpay(lab) {
  await lab.addHosts(['cardpay'], { own: ['/srv'] });
  lab.shareNames();
  lab.start(Object.assign(lab.host('cardpay'), { aside: true }), ['node', '-e', CARDPAY], { log: null });
  edit(lab.host('payments'), FILE, [
    [
      'await sleep(20 + upTo(60));',
      `const response = await fetch('http://cardpay/v1/charges', { method: 'POST' });
    if (!response.ok) throw new Error('Request failed with status code ' + response.status);`,
    ],
  ]);
}

export function everydayScenarios(stop, startGuests) {
  const { badRelease, scenario, switched } = everyday({
    file: FILE,
    restart: async (lab, host) => {
      await stop(lab, host);
      await lab.startHost(host);
    },
    oddities: (lab) =>
      keepAsking(lab, 6, [
        'gateway:3000/pitches/undefined',
        '-X POST gateway:3000/seasons',
        `--json '{"guest":' gateway:3000/reservations`,
      ]),
  });
  return {
    'healthy-rush-amid-errors': scenario({
      ...COPED,
      inject: (lab) => startGuests(lab, 140, ['timeout', '61']),
      heal: () => {},
    }),
    'release-renames-field': badRelease(
      'renames the price in its answers: the unchanged reservations passes none on, and payments throws at each charge',
      [['price: nights * 28', 'total: nights * 28']],
      {
        only: 'pitches',
        culpritsAccepted: ['pitches', 'reservations'],
        ...causing('version-skew'),
        setUp: edited(['payments'], FILE, [['{ id, amount, at:', '{ id, amount: amount.toFixed(2), at:']]),
      },
    ),
    'release-leaks': badRelease(
      'keeps a calendar for each reservation: its heap fills, it dies, and pm2 starts it again',
      [[CREATE, `${CREATE}\n    (this.calendars ??= new Map()).set(id, new Array(400_000).fill(nights));`]],
      {
        only: 'reservations',
        ...causing('memory-leak', 'memory-exhaustion', 'node-crash', 'crash-loop'),
        seconds: 80,
      },
    ),
    'release-blocks-loop': badRelease(
      'waits two seconds in a synchronous call for each list of pitches: all its callers queue, and many time out',
      [['list() {', "list() {\n    load('node:child_process').execSync('sleep 2');"]],
      { only: 'pitches', ...causing('latency-spike', 'process-pause', 'throughput-collapse') },
    ),
    'provider-answers-502': switched({
      fault: 'the card provider behind payments answers three charges in five with 502',
      pattern: 'cascading-failure',
      notes:
        'The catalogue has no pattern for a third party that answers with errors. It is no node: payments stands for it.',
      pick: 'cardpay',
      culprits: ['payments'],
      culpritsAccepted: ['payments', 'cardpay'],
      setUp: addCardpay,
    }),
    'partner-sends-nulls': scenario({
      fault:
        'a partner begins to send reservations without an address: they are accepted, and the unchanged {culprits} throws at each',
      pattern: 'poison-message',
      pick: 'mailer',
      culpritsAccepted: ['mailer', 'client'],
      setUp: edited(['mailer'], FILE, [['sent to ${guest', 'sent to ${guest.toLowerCase()']]),
      inject: (lab) =>
        keepAsking(lab, 1.3, [`-A partner --json '{"guest":null,"nights":3}' gateway:3000/reservations`]),
      heal: (lab) => signal(lab.host('client'), 'SIGTERM', 'partner'),
    }),
  };
}
