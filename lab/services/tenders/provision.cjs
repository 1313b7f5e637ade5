// Makes the stream and a consumer for each agent; with AGENT SECONDS, changes that consumer's ack wait.
const { connect, nanos } = require('nats');

const SUBJECTS = {
  fetcher: 'fetch',
  classifier: 'classify',
  summariser: 'summarise',
  screener: 'screen',
  reviewer: 'review.*',
  filer: 'file',
};

async function main([agent, seconds]) {
  const nc = await connect({ servers: 'nats:4222' });
  const { streams, consumers } = await nc.jetstreamManager();
  if (agent) await consumers.update('TENDERS', agent, { ack_wait: nanos(seconds * 1000) });
  else {
    await streams.add({ name: 'TENDERS', subjects: ['tenders.>'], storage: 'file' });
    for (const [name, subject] of Object.entries(SUBJECTS))
      await consumers.add('TENDERS', {
        durable_name: name,
        filter_subject: `tenders.${subject}`,
        ack_policy: 'explicit',
        ack_wait: nanos(name === 'fetcher' ? 8000 : 30000),
        max_deliver: 8,
      });
  }
  await nc.close();
}

void main(process.argv.slice(2));
