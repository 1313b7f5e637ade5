// Has the toolbox download a tender's document, and unpacks its text.
const { createGunzip } = require('node:zlib');
const { join, permanent, tools } = require('./agent.cjs');
const log = require('./logs.cjs').log4js();

const toolbox = tools();
const unpack = (bytes) =>
  new Promise((resolve) => {
    const chunks = [];
    createGunzip()
      .on('data', (chunk) => chunks.push(chunk))
      .on('end', () => resolve(Buffer.concat(chunks).toString()))
      .end(bytes);
  });

join(log).then(({ hand, work }) =>
  work(6, async (notice, job) => {
    const began = Date.now();
    log.info(`Downloading ${notice.document}`, job);
    const { data } = await toolbox.get(`/documents/${notice.document}`).catch((error) => {
      throw error.response?.status === 404 ? permanent(error) : error;
    });
    const text = await unpack(Buffer.from(data.content, 'base64'));
    await hand('classify', job.tender, { buyer: notice.buyer, text });
    log.info(`Extracted ${data.pages} pages in ${Date.now() - began} ms`, { tender: job.tender });
  }),
);
