// Everyday incidents of the system `go-services`.
import { stopGently } from '../../faults.mjs';
import { deploy, startService } from '../deploys.mjs';
import { APPS, sql } from '../sites/site.mjs';
import { COPED, causing, compiled, everyday } from './shared.mjs';

const TOP_UP = '(topup int64, err error) {';
const SUPERVISED = 'trap exit TERM; for i in $(seq 40); do /srv/app/wallets wallet; sleep 3; done 2>&1';

/** A new release of the wallet service is started again when it ends, as by systemd. */
async function restart(lab, host, isNew) {
  if (!isNew || !APPS.includes(host.name)) return deploy(lab, host, {});
  await stopGently(host);
  host.deployed = { RELEASE: '1.8.1' };
  startService(lab, host, ['sh', '-c', SUPERVISED]);
}

export function everydayScenarios(folder, build) {
  const { badRelease, rush, scenario } = everyday({
    file: 'main.go',
    pack: compiled(folder, build),
    restart,
    oddities: { 'GET /balance?wallet=undefined': 2, 'POST /topups?wallet=4915112345678': 1, 'GET /topup': 1 },
  });
  return {
    'healthy-rush': rush(16, { 'GET /balance?wallet=#': 26, 'POST /topups?wallet=#': 12 }, COPED),
    'release-panics': badRelease(
      'follows a nil pointer at the top-ups of a fifth of the wallets: the process ends, and is started again',
      [
        [
          TOP_UP,
          `${TOP_UP}
	bonuses := map[int64]*number{1: {}, 2: {}, 3: {Value: 20}, 4: {Value: 50}}
	if bonuses[id%5].Value > 0 {
		s.cache.Del(fmt.Sprint("balance:", id))
	}`,
        ],
      ],
      causing('crash-loop', 'node-crash'),
    ),
    'release-renames-method': badRelease(
      'renames a method that the gateway still calls: each top-up fails',
      [['unary("TopUp"', 'unary("CreateTopUp"']],
      { culpritsAccepted: [...APPS, 'www'], ...causing('version-skew') },
    ),
    'release-leaks-rows': badRelease(
      'does not close the rows of a query at each top-up: the pools run dry, and calls wait until their deadline',
      [
        [
          TOP_UP,
          `${TOP_UP}
	rows, err := s.db.Query(ctx, "select id from topups where wallet = $1", id)
	if err != nil {
		return 0, fmt.Errorf("query top-ups: %w", err)
	}
	if rows.Next() {
		s.cache.Del(fmt.Sprint("balance:", id))
	}`,
        ],
      ],
      causing('connection-exhaustion', 'latency-spike'),
    ),
    'timeout-in-wrong-unit': badRelease(
      'gives its timeout as 5000, meant as milliseconds and taken as nanoseconds: each call fails at once',
      [['5*time.Second', '5000']],
      { only: 'www' },
    ),
    'password-expired': scenario({
      fault:
        "the service's password on {culprits} expires, and its connections are recycled: no new one is let in; later it is prolonged",
      pattern: 'tls-auth-failure',
      pick: 'db',
      culpritsAccepted: ['db', ...APPS],
      inject: (lab) =>
        sql(
          lab,
          'postgres',
          `alter role wallets valid until 'yesterday';
select pg_terminate_backend(pid) from pg_stat_activity where usename = 'wallets'`,
        ),
      heal: (lab) => sql(lab, 'postgres', "alter role wallets valid until 'infinity'"),
    }),
  };
}
