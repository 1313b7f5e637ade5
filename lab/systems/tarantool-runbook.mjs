// Tarantool: the incidents of its own runbook.
import { planned, stopGently } from '../faults.mjs';
import { run } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as tarantool } from './tarantool.mjs';

const lua = (code) => ['tarantool', '-e', `require('net.box').connect(3301):eval([[${code}]]) os.exit()`];
const evaluate = (lab, name, code) => run(lab.host(name), lua(code));

export const system = runbookOf(tarantool, {
  'logs-removed': incident(
    'tar3',
    'replication-lag',
    'while {culprits} was stopped, old write-ahead logs were deleted by hand on the others; it is started and can never catch up',
    {
      also: ['message-loss', 'state-divergence'],
      culpritsAccepted: ['tar1', 'tar2', 'tar3'],
      before: 8,
      leadUp: async (lab, [host]) => {
        lab.say('planned stop of tar3');
        await stopGently(host);
        await lab.sleep(4);
        for (const name of ['tar1', 'tar2']) evaluate(lab, name, 'box.snapshot()');
        await lab.sleep(2);
        for (const name of ['tar1', 'tar2'])
          run(lab.host(name), ['sh', '-c', 'rm $(ls /srv/*.xlog | head -n -1)']);
      },
      inject: (lab, [host]) => lab.startHost(host),
    },
  ),
  'loop-without-yield': incident(
    'tar1',
    'process-pause',
    'a report on {culprits} computes three times for 7 s without yielding: its one thread for transactions does nothing else',
    {
      also: ['latency-spike', 'membership-flapping'],
      before: 8,
      seconds: 1,
      after: 6,
      inject: async (lab, [host]) => {
        for (let i = 0; i < 3; i += 1) {
          evaluate(
            lab,
            host.name,
            "local c = require('clock') local t = c.time() while c.time() < t + 7 do end",
          );
          await lab.sleep(3);
        }
      },
    },
  ),
  'requests-pile-up': incident(
    'tar1',
    'connection-exhaustion',
    'a client keeps 2000 slow calls open at {culprits}, which handles 768 at a time (net_msg_max)',
    {
      also: ['throughput-collapse', 'latency-spike'],
      before: 8,
      inject: (lab, [host]) => {
        const call = `c:eval("require('fiber').sleep(9)", {}, {is_async = true})`;
        const calls = `for n = 1, 8 do local c = require('net.box').connect('${host.ip}:3301') _G[n] = c for i = 1, 250 do ${call} end end`;
        lab.start(lab.host('tar2'), ['tarantool', '-e', `${calls} require('fiber').sleep(40) os.exit()`], {
          log: null,
        });
      },
    },
  ),
  'healthy-index-build': planned(
    '300,000 rows imported, a second index built, the table emptied, replication set anew on each replica',
    async (lab) => {
      const rows = "for i = 1, 1000 do box.space.archive:insert{n * 1000 + i, 'tea' .. i} end";
      for (const code of [
        "box.schema.create_space('archive'):create_index('id')",
        `for n = 1, 300 do box.atomic(function() ${rows} end) end`,
        "box.space.archive:create_index('name', {unique = false, parts = {2, 'string'}})",
        'box.space.archive:truncate() box.snapshot()',
      ]) {
        evaluate(lab, 'tar1', code);
        await lab.sleep(2);
      }
      for (const name of ['tar2', 'tar3'])
        evaluate(
          lab,
          name,
          'local r = box.cfg.replication box.cfg{replication = {}} box.cfg{replication = r}',
        );
    },
    { before: 8, after: 1 },
  ),
});
