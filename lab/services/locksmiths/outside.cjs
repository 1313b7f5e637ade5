// What leaves no log: the making of the stream, the provider of text messages (which fails now and then), customers.
const { readFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const { broker, post } = require('./shared.cjs');

const SUBJECTS = { assigner: 'jobs.opened', invoicer: 'jobs.assigned', texter: 'jobs.assigned' };
const LOCKS = ['cylinder', 'mortice', 'padlock', 'safe'];
const below = (count) => Math.floor(Math.random() * count);

const parts = {
  async stream() {
    const connection = await broker(console);
    const { streams, consumers } = await connection.jetstreamManager();
    await streams.add({ name: 'JOBS', subjects: ['jobs.*'] });
    for (const [name, subject] of Object.entries(SUBJECTS))
      await consumers.add('JOBS', { durable_name: name, filter_subject: subject, ack_policy: 'explicit' });
    await connection.close();
  },
  sms: () =>
    createServer((_request, response) => response.writeHead(below(70) ? 202 : 503).end()).listen(8080),
  async customers() {
    for (let i = 0; i < 3000; i += 1) {
      const body = { district: 1 + below(6), lock: LOCKS[below(4)], phone: `07700900${100 + below(900)}` };
      const path = below(40) ? 'api/callouts' : 'api/v1/callout';
      post(`http://front:8080/${path}`, below(30) ? body : { lock: body.lock }, 15_000)
        .then((answer) => answer.text())
        .catch(() => {});
      await sleep((500 + below(1000)) / Number(readFileSync('/srv/rate', 'utf8') || 2));
    }
  },
};

parts[process.argv[2]]();
