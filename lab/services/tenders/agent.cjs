// What every agent of the tender desk is built on: its connection, its work loop, its clients.
const { randomUUID } = require('node:crypto');
const { setTimeout: sleep } = require('node:timers/promises');
const { connect, headers } = require('nats');

const { AGENT, BUILD } = process.env;
const MAX_ATTEMPTS = 8;
const shortId = () => randomUUID().slice(0, 8);

/** `log` has `info`, `warn` and `error`, each taking a text and fields. */
async function join(log) {
  log.info(`Starting ${AGENT}`, { build: BUILD, node: process.version });
  const nc = await connect({
    servers: 'nats:4222',
    name: AGENT,
    maxReconnectAttempts: -1,
    pingInterval: 5000,
  });
  log.info(`Connected to NATS at ${nc.getServer()}`);
  void (async () => {
    for await (const { type, data } of nc.status()) {
      if (type === 'reconnect') log.info(`NATS reconnect: ${data}`);
      else if (['disconnect', 'error', 'staleConnection'].includes(type)) log.warn(`NATS ${type}: ${data}`);
    }
  })();
  const js = nc.jetstream();
  const counts = { ok: 0, failed: 0 };
  const running = new Set();
  let consumer;
  let stopping = false;

  async function hand(subject, tender, body) {
    const msgID = shortId();
    const h = headers();
    h.set('Tender-Ref', tender);
    await js.publish(`tenders.${subject}`, JSON.stringify(body), { msgID, headers: h });
    return msgID;
  }

  async function attempt(message, handle) {
    const job = { tender: message.headers.get('Tender-Ref'), job: message.headers.get('Nats-Msg-Id') };
    const delivery = message.info.redeliveryCount;
    if (delivery > 1) job.delivery = delivery;
    try {
      await handle(message.json(), job, message.subject);
      message.ack();
      counts.ok += 1;
    } catch (error) {
      counts.failed += 1;
      const fields = { ...job, error: `${error.name}: ${error.message}` };
      if (error.permanent || delivery >= MAX_ATTEMPTS) {
        log.error('Job abandoned', fields);
        message.term();
      } else {
        log.warn('Job failed, will be redelivered', fields);
        message.nak(Math.min(2000 * 2 ** (delivery - 1), 15000));
      }
    }
  }

  async function work(slots, handle) {
    consumer = await js.consumers.get('TENDERS', AGENT);
    process.once('SIGTERM', () => {
      log.info('SIGTERM received, finishing open jobs', { open: running.size });
      stopping = true;
    });
    log.info(`Consuming TENDERS/${AGENT}`, { slots });
    while (!stopping) {
      if (running.size >= slots) await Promise.race(running);
      try {
        const message = await consumer.next({ expires: 3000 });
        if (!message) continue;
        const task = attempt(message, handle).finally(() => running.delete(task));
        running.add(task);
      } catch (error) {
        log.warn('Pull failed', { error: error.message });
        await sleep(1000);
      }
    }
    await Promise.all(running);
    await nc.drain();
    log.info('Shutdown complete');
    setTimeout(() => process.exit(0), 50);
  }

  function report(seconds, more = () => ({})) {
    setInterval(async () => {
      const info = await consumer?.info().catch(() => undefined);
      log.info('stats', { ...counts, open: running.size, pending: info?.num_pending, ...more() });
      Object.assign(counts, { ok: 0, failed: 0 });
    }, seconds * 1000);
  }

  return { nc, js, hand, work, report };
}

/** Returns a function that asks the model and gives its text and the tokens used. */
function model(name) {
  const OpenAI = require('openai');
  const client = new OpenAI({ baseURL: 'http://models:8080/v1', timeout: 8000, maxRetries: 2 });
  return async (system, user) => {
    const messages = [
      { role: 'system', content: system },
      { role: 'user', content: user },
    ];
    const { choices, usage } = await client.chat.completions.create({ model: name, messages });
    return { text: choices[0].message.content, tokens: usage.total_tokens };
  };
}

const tools = () => require('axios').create({ baseURL: 'http://toolbox:7000', timeout: 5000, proxy: false });
const permanent = (error) => Object.assign(error, { permanent: true });

module.exports = { join, model, tools, permanent, shortId };
