// Everyday incidents of the system `mongoose-services`.
import { stopGently } from '../../faults.mjs';
import { command } from '../../systems/mongodb.mjs';
import { deploy } from '../deploys.mjs';
import { APPS } from '../sites/site.mjs';
import { causing, edited, everyday, inMemory, SWITCH } from './shared.mjs';

const FILE = 'hotel.mjs';
const RATES = "app.get('/rates/:room', async (request) => {";
const OLD_BOOKINGS = [
  { $documents: [{}] },
  { $project: { room: { $range: [100, 600] } } },
  { $unwind: '$room' },
  { $project: { room: 1, cents: { $range: [8000, 8500] } } },
  { $unwind: '$cents' },
  { $merge: 'bookings' },
];

/** The roll-out does not wait for ever for an instance that never listens. */
const restart = (lab, host) => Promise.race([deploy(lab, host, {}).catch(() => {}), lab.sleep(10)]);

export function everydayScenarios(primary) {
  const { badRelease, scaledDownAndUp, switched } = everyday({
    file: FILE,
    restart,
    oddities: { 'GET /rooms/undefined/bookings': 1, 'GET /rooms/#': 2, 'DELETE /rooms/#/bookings': 1 },
  });
  return inMemory({
    'healthy-scaled-down-and-up': scaledDownAndUp((_lab, host) => stopGently(host)),
    'release-validates-too-much': badRelease(
      'allows only rooms up to 25 in its model, while the hotel has 40: bookings of the others fail',
      [['type: Number, index: true', 'type: Number, index: true, max: 25']],
    ),
    'release-lacks-setting': badRelease(
      'reads a setting that production does not have: it ends at each start, and is started again',
      [['const calendars', "const origins = process.env.ALLOWED_ORIGINS.split(',');\nconst calendars"]],
      { only: 'app1', ...causing('crash-loop', 'node-crash') },
    ),
    'release-scans-collection': badRelease(
      'lists bookings by a condition that no index serves: each list reads a quarter of a million documents',
      [
        [
          'find({ room: request.params.room })',
          'find({ $or: [{ room: request.params.room }, { extraRooms: request.params.room }] }).sort({ createdAt: -1 })',
        ],
      ],
      {
        ...causing('latency-spike'),
        culpritsAccepted: [...APPS, 'db1', 'db2', 'db3'],
        setUp: (lab) => {
          const { startLoad } = lab;
          lab.startLoad = () => {
            command(lab, primary(lab), { aggregate: 1, pipeline: OLD_BOOKINGS, cursor: {} }, 'hotel');
            return startLoad();
          };
        },
        before: 75,
      },
    ),
    'rates-changes-answer': badRelease(
      'gives a price as an amount with a currency, where the unchanged applications expect a number: each booking fails',
      [['{ cents: 8900 }', "{ cents: { amount: 8900, currency: 'EUR' } }"]],
      { only: 'rates', culpritsAccepted: ['rates', ...APPS], ...causing('version-skew') },
    ),
    'rates-answers-errors': switched({
      fault: '{culprits} stays up and answers two requests in five with 503',
      pattern: 'cascading-failure',
      notes: 'The catalogue has no pattern for a third party that answers with errors.',
      pick: 'rates',
      setUp: edited(['rates'], FILE, [
        [
          RATES,
          `app.get('/rates/:room', async (request, reply) => {
    if (load('fs').existsSync('${SWITCH}') && Math.random() < 0.4) return reply.code(503).send();`,
        ],
      ]),
    }),
  });
}
