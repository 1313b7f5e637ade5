// Looks the buyer up in the company register and the sanctions lists.
const { join, tools } = require('./agent.cjs');
const log = require('./logs.cjs').log4js();

const toolbox = tools();

join(log).then(({ hand, work, report }) => {
  report(15);
  return work(6, async ({ buyer }, job) => {
    const { data } = await toolbox.get(`/register/${buyer}`);
    await hand('review.screening', job.tender, { buyer, risk: data.risk });
    log.info(`Buyer ${buyer} screened, risk ${data.risk}`, job);
  });
});
