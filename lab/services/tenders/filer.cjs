// Archives an approved brief and opens an opportunity in the CRM.
const { writeFile } = require('node:fs/promises');
const { join, tools } = require('./agent.cjs');
const log = require('./logs.cjs').log4js();

const toolbox = tools();

join(log).then(({ work }) =>
  work(6, async (dossier, job) => {
    await writeFile(`/srv/archive/${job.tender}.json`, JSON.stringify(dossier));
    const { data } = await toolbox.post('/crm/opportunities', { reference: job.tender, ...dossier });
    log.info(`Filed as opportunity ${data.id}`, job);
  }),
);
