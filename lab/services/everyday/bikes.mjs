// Everyday incidents of the system `bikes`.
import { run } from '../../network.mjs';
import {
  COPED,
  causing,
  compiled,
  crowd,
  edited,
  everyday,
  SWITCH,
  stopAndStart,
  strayRequests,
} from './shared.mjs';

const RIDERS = ['node', '/srv/app/riders.mjs'];
const BILL = 'bill := rider + "-"';
const COMMON = {
  restart: stopAndStart,
  oddities: strayRequests('town', ['http://app:9000/go?rider=u7', 'http://app:9000/favicon.ico']),
};

const changePassword =
  (from, to) =>
  (_lab, [host]) =>
    run(host, ['redis-cli', '-a', from, 'config', 'set', 'requirepass', to]);

export function everydayScenarios(rides, sources, build) {
  const { badRelease, scenario, switched } = everyday({ ...COMMON, file: 'bikes.mjs', hosts: ['bikes'] });
  const inGo = everyday({ ...COMMON, file: 'rides.go', hosts: rides, pack: compiled(sources, build) });
  return {
    'healthy-rush': scenario({ ...COPED, ...crowd('town', 2, RIDERS) }),
    'wallet-answers-errors': switched({
      fault: '{culprits}, two calls deep, answers 503 to two fees of three and logs nothing of it',
      pattern: 'cascading-failure',
      pick: 'wallet',
      setUp: edited(['wallet'], 'wallet.pl', [
        ['new(200)', `new(-e '${SWITCH}' && rand() < 0.67 ? 503 : 200)`],
      ]),
    }),
    'canary-panics': inGo.badRelease(
      'looks up the zone of a station in a list that lacks the three newest: their rides panic',
      [
        [
          BILL,
          `number, _ := strconv.Atoi(station)
	zones := []string{"A", "A", "B", "B", "C"}
	bill := zones[number-1] + rider + "-"`,
        ],
      ],
      { only: 'rides-2' },
    ),
    'release-changes-answer': badRelease(
      'answers with JSON where app expects a bare number',
      [['String(free(station))', 'JSON.stringify({ free: free(station) })']],
      { only: 'bikes', culpritsAccepted: ['bikes', 'app'], ...causing('version-skew') },
    ),
    'password-rotated': scenario({
      fault: 'the password of {culprits} is changed before its clients have the new one, later changed back',
      pattern: 'tls-auth-failure',
      pick: 'redis',
      culpritsAccepted: ['redis', ...rides],
      inject: changePassword('saddle', 'handlebar'),
      heal: changePassword('handlebar', 'saddle'),
    }),
    'rush-overloads-wallet': scenario({
      fault: 'the trams are on strike: four times the riders, nearly twice as many as {culprits} can serve',
      pattern: 'throughput-collapse',
      also: ['latency-spike', 'connection-exhaustion', 'thundering-herd', 'cascading-failure'],
      pick: 'wallet',
      culpritsAccepted: ['wallet', ...rides],
      after: 15,
      setUp: edited(['wallet'], 'wallet.pl', [['1.1 : 0.01', '1.1 : 0.15']]),
      ...crowd('town', 3, RIDERS),
    }),
  };
}
