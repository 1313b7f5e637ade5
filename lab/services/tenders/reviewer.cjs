// Waits for both a tender's brief and its screening, and has the model judge the brief.
const { z } = require('zod');
const { join, model, permanent } = require('./agent.cjs');
const log = require('./logs.cjs').pino();

const ask = model('swift-mini');
const PASS_MARK = 0.6;
const PARTS = {
  brief: z.object({ brief: z.string(), round: z.number() }).passthrough(),
  screening: z.object({ buyer: z.string(), risk: z.enum(['low', 'medium', 'high']) }),
};
const waitingSince = new Map();
const taken = new Set();

join(log).then(async ({ js, hand, work, report }) => {
  const store = await js.views.kv('review-parts', { ttl: 3600_000 });
  report(10, () => ({ awaitingParts: waitingSince.size }));

  async function review(job, draft, screening) {
    const { text } = await ask('Score this brief from 0 to 1. Reply with JSON only.', draft.brief);
    const { score, feedback } = JSON.parse(text);
    const { round, brief, sector } = draft;
    if (score < PASS_MARK) {
      await hand('summarise', job.tender, { ...draft, feedback, round: round + 1 });
      return log.info('revision requested', { ...job, round, score });
    }
    await hand('file', job.tender, { brief, sector, ...screening });
    log.info('brief approved', { ...job, round, score });
  }

  return work(12, async (body, job, subject) => {
    const part = subject.split('.').at(-1);
    const { error } = PARTS[part].safeParse(body);
    if (error) {
      const issues = error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
      throw permanent(new Error(`invalid ${part} (${issues.join('; ')})`));
    }
    await store.put(`${job.tender}.${part}`, JSON.stringify(body));
    const other = (await store.get(`${job.tender}.${part === 'brief' ? 'screening' : 'brief'}`))?.json();
    if (!other) return waitingSince.set(job.tender, Date.now());
    waitingSince.delete(job.tender);
    const [draft, screening] = part === 'brief' ? [body, other] : [other, body];
    const key = `${job.tender}/${draft.round}`;
    if (taken.has(key)) return log.info('round already reviewed, skipping', { ...job, round: draft.round });
    taken.add(key);
    await review(job, draft, screening).catch((failure) => {
      taken.delete(key);
      throw failure;
    });
  });
});
