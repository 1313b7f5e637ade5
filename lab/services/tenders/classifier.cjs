// Asks the model for a tender's sector; then the summariser and the screener each get it.
const { join, model } = require('./agent.cjs');
const log = require('./logs.cjs').pino();

const ask = model('swift-mini');

join(log).then(({ hand, work, report }) => {
  report(10, () => ({ heapMb: Math.round(process.memoryUsage().heapUsed / 1e6) }));
  return work(5, async (tender, job) => {
    const began = Date.now();
    const { text } = await ask('Classify this tender. Reply with JSON only.', tender.text);
    const { sector, confidence } = JSON.parse(text);
    if (confidence < 0.51) log.warn('low confidence, keeping best guess', { ...job, confidence });
    await hand('summarise', job.tender, { ...tender, sector, round: 1 });
    await hand('screen', job.tender, { buyer: tender.buyer });
    log.info('classified', { ...job, sector, durationMs: Date.now() - began });
  });
});
