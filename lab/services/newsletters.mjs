// A publisher of newsletters that works through Graphile Worker's queue in PostgreSQL, with the library's own logger.
//   node newsletters.mjs ROLE      ROLE one of
//     producer   adds an issue to be rendered, EVERY_MS apart
//     worker     renders issues, and delivers each in a job of its own
// PACKAGES is the folder that has graphile-worker; DATABASE_URL says where the queue is.
import { createRequire } from 'node:module';
import { join } from 'node:path';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const { makeWorkerUtils, run } = load('graphile-worker');
const connectionString = process.env.DATABASE_URL;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const upTo = (high) => Math.ceil(Math.random() * high);

const taskList = {
  async render_issue({ issue, articles }, { addJob, logger, query }) {
    const html = articles.map(({ title }) => `<h2>${title.trim()}</h2>`).join('');
    await sleep(200 + upTo(600));
    await query('insert into issues (id, html) values ($1, $2) on conflict do nothing', [issue, html]);
    logger.info(`Rendered issue ${issue} with ${articles.length} articles`);
    await addJob('deliver_issue', { issue });
  },
  async deliver_issue({ issue }, { logger, query }) {
    await sleep(100 + upTo(300));
    await query('update issues set sent_at = now() where id = $1', [issue]);
    logger.info(`Delivered issue ${issue} to ${upTo(4000)} subscribers`);
  },
};

async function work() {
  const runner = await run({ connectionString, concurrency: 3, taskList });
  await runner.promise;
}

async function produce() {
  const utils = await makeWorkerUtils({ connectionString });
  const add = async () => {
    const issue = upTo(9e6);
    const articles = Array.from({ length: upTo(6) }, (_, i) => ({ title: `Story ${i + 1}` }));
    try {
      const job = await utils.addJob('render_issue', { issue, articles });
      utils.logger.info(`Queued issue ${issue} as job ${job.id}`);
    } catch (error) {
      utils.logger.error(`Could not queue issue ${issue}: ${error.message}`);
    }
  };
  setInterval(add, Number(process.env.EVERY_MS ?? 600));
}

await (process.argv[2] === 'worker' ? work() : produce());
