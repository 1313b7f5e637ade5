// Has the model write the brief that the bid team reads.
const { join, model } = require('./agent.cjs');
const log = require('./logs.cjs').winston();

const ask = model('sage-large');
const PROMPT = 'Summarise this tender for the bid team. Reply with JSON only.';

join(log).then(({ hand, work }) =>
  work(5, async (tender, job) => {
    const { text, tokens } = await ask(PROMPT, `${tender.text}\n${tender.feedback ?? ''}`);
    const { brief } = JSON.parse(text);
    await hand('review.brief', job.tender, { ...tender, brief });
    log.info('Brief drafted', { ...job, round: tender.round, tokens });
  }),
);
