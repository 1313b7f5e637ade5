// Everyday incidents of the system `spring-services`.
import { deploy } from '../deploys.mjs';
import { APPS, psql, sql } from '../sites/site.mjs';
import { causing, compiled, everyday } from './shared.mjs';

const MODEL = 'return jdbc.queryForMap("select * from models where id = ?", id).toString();';
const showing = (lines) => [
  [MODEL, `var model = jdbc.queryForMap("select * from models where id = ?", id);\n    ${lines}`],
];
const RECOUNT = `begin;
update models set ordered = (select count(*) from orders where model_id = models.id);
select pg_sleep(20);
commit;`;

export function everydayScenarios(folder, build) {
  const { badRelease, goodRelease, scenario } = everyday({
    file: 'Application.java',
    pack: compiled(folder, build),
    restart: (lab, host, isNew) => deploy(lab, host, isNew ? { RELEASE: '1.8.1' } : {}),
    oddities: { 'GET /models/77': 1, 'GET /models/undefined': 2, 'GET /models/#/orders': 1 },
  });
  return {
    'healthy-release-amid-errors': goodRelease(
      showing('model.put("currency", "EUR");\n    return model.toString();'),
    ),
    'release-before-migration': badRelease(
      'writes a column whose migration was not run: each order fails',
      [['(model_id, drawing) values (?, ?)', "(model_id, drawing, channel) values (?, ?, 'web')"]],
      causing('version-skew'),
    ),
    'canary-throws': badRelease(
      'looks for a finish that half of the models lack: their pages throw there',
      showing(`String finish = Map.of(0, "oak", 1, "ash").get(id % 4);
    model.put("finish", finish.toUpperCase());
    return model.toString();`),
      { only: 'app2' },
    ),
    'release-staging-address': badRelease(
      "has the address of staging's broker, which production cannot resolve: each order fails",
      [['tcp://broker1:', 'tcp://broker.staging.internal:']],
      { also: ['dns-failure'] },
    ),
    'batch-holds-rows': scenario({
      fault:
        'a batch job on {culprits} recounts all models in three transactions of 20 s each: orders wait for its row locks and time out',
      pattern: 'latency-spike',
      also: ['concurrent-update-conflict'],
      pick: 'db',
      inject: (lab, [host]) => {
        const steps = [RECOUNT, RECOUNT, RECOUNT].flatMap((step) => ['-c', step]);
        lab.start(host, [...psql('furniture'), ...steps], { user: 'postgres', log: null });
      },
      heal: () => {},
    }),
    'import-passes-sequence': scenario({
      fault:
        'an import on {culprits} adds orders with ids of their own and leaves the sequence behind: new orders collide with them; later the sequence is set',
      pattern: 'poison-message',
      also: ['data-corruption'],
      pick: 'db',
      culpritsAccepted: ['db', ...APPS],
      inject: (lab) =>
        sql(
          lab,
          'furniture',
          'insert into orders (id, model_id) select last_value + i, 1 from orders_id_seq, generate_series(3, 900) i',
        ),
      heal: (lab) => sql(lab, 'furniture', "select setval('orders_id_seq', max(id)) from orders"),
    }),
  };
}
