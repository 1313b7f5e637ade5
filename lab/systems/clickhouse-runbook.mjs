// ClickHouse: the incidents of its own runbook.
import { planned } from '../faults.mjs';
import { run } from '../network.mjs';
import { repeat } from '../rare-faults.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as clickhouse } from './clickhouse.mjs';

const sql = (lab, name, text) => run(lab.host('site'), ['curl', '-sSf', `http://${name}:8123/`, '-d', text]);

export const system = runbookOf(clickhouse, {
  'too-many-parts': incident(
    'site',
    'throughput-collapse',
    'merges were left stopped on all servers, and a job on {culprits} inserts single rows: parts pile up, inserts are delayed and then refused',
    {
      also: ['latency-spike'],
      culpritsAccepted: ['site', 'ch1', 'ch2', 'ch3'],
      level: 'information',
      settings:
        '<merge_tree><parts_to_delay_insert>50</parts_to_delay_insert><parts_to_throw_insert>90</parts_to_throw_insert></merge_tree>',
      before: 10,
      inject: (lab) => {
        for (const name of ['ch1', 'ch2', 'ch3']) sql(lab, name, 'SYSTEM STOP MERGES');
        const insert = `curl -s http://ch1:8123/ -d "INSERT INTO site.visits VALUES ($(date +%s), '/', $i)"`;
        repeat(lab, lab.host('site'), insert, { seconds: 25, apartSeconds: 0.15 });
      },
    },
  ),
  'broken-parts': incident(
    'ch2',
    'data-corruption',
    'bytes of a column overwritten in the parts of {culprits}',
    {
      before: 10,
      inject: (_lab, [host]) => {
        const spoil = 'dd if=/dev/urandom of=$f bs=1 seek=30 count=8 conv=notrunc';
        run(host, ['sh', '-c', `for f in /srv/db/data/site/visits/2*/page.bin; do ${spoil}; done`]);
      },
    },
  ),
  'healthy-backup-and-mutation': planned(
    'old visits imported, their month frozen for a backup, rows deleted by a mutation, the month detached and attached again',
    async (lab) => {
      for (const text of [
        "INSERT INTO site.visits SELECT toDateTime('2020-01-02 00:00:00') + number, '/old', number FROM numbers(500000)",
        'ALTER TABLE site.visits FREEZE PARTITION 202001',
        'ALTER TABLE site.visits DELETE WHERE visitor > 400000',
        'ALTER TABLE site.visits DETACH PARTITION 202001',
        'ALTER TABLE site.visits ATTACH PARTITION 202001',
      ]) {
        sql(lab, 'ch1', text);
        await lab.sleep(3);
      }
    },
    { before: 10, seconds: 4, after: 1 },
  ),
});
