// What the services of the bus company share: log, broker, database, the client of the tariffs.
const { readFileSync } = require('node:fs');
const { hostname } = require('node:os');
const log4js = require('log4js');

const { BUILD, CLIENT_ID = hostname(), DB_PASSWORD, MQTT_PASSWORD } = process.env;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const closers = [];

log4js.configure({
  appenders: { out: { type: 'stdout', layout: { type: 'basic' } } },
  categories: { default: { appenders: ['out'], level: 'info' } },
});

function service(name) {
  const log = log4js.getLogger(name);
  log.info(`${name} ${BUILD} starting on ${hostname()}`);
  process.once('SIGTERM', async () => {
    log.info('SIGTERM received, draining');
    for (const close of closers.reverse()) await close();
    log.info('stopped');
    process.exit(0);
  });
  return log;
}

/** Connects with a lasting session. `handlers` has a function for each topic; the group's instances share them. */
function broker(group, handlers = {}) {
  const log = log4js.getLogger('mqtt');
  const client = require('mqtt').connect('mqtt://broker', {
    clientId: CLIENT_ID,
    username: 'charging',
    password: MQTT_PASSWORD,
    clean: false,
    keepalive: 15,
    connectTimeout: 10000,
    reconnectPeriod: 2000,
    reconnectOnConnackError: true,
  });
  const topics = Object.keys(handlers).map((topic) => `$share/${group}/${topic}`);
  client.on('connect', ({ sessionPresent }) => {
    log.info(`connected to mqtt://broker:1883 as ${CLIENT_ID} (sessionPresent=${sessionPresent})`);
    if (topics.length > 0) client.subscribe(topics, { qos: 1 });
  });
  client.on('offline', () => log.warn('client is offline'));
  client.on('reconnect', () => log.info('reconnecting'));
  client.on('error', (error) => log.error('client error', error));
  client.on('message', (topic, payload) => handle(topic, JSON.parse(payload)));
  async function handle(topic, message) {
    for (let attempt = 1; attempt <= 3; attempt += 1) {
      try {
        return await handlers[topic](message);
      } catch (error) {
        const what = `${topic} ${message.id} failed (attempt ${attempt}/3)`;
        if (attempt === 3) log4js.getLogger(group).error(`${what}, giving up`, error.stack);
        else log4js.getLogger(group).warn(`${what}: ${error.message}`);
        await sleep(1000 * attempt);
      }
    }
  }
  closers.push(() => sleep(700).then(() => client.endAsync()));
  return (topic, message) => client.publishAsync(topic, JSON.stringify(message), { qos: 1 });
}

function database() {
  const pool = new (require('pg').Pool)({
    host: 'db',
    user: 'charging',
    password: DB_PASSWORD,
    max: 5,
    connectionTimeoutMillis: 4000,
    query_timeout: 6000,
  });
  pool.on('error', (error) => log4js.getLogger('pg').error('idle client error', error.stack));
  return async (text, ...values) => (await pool.query(text, values)).rows;
}

function web(routes) {
  const express = require('express');
  const log = log4js.getLogger('http');
  const app = express().use(express.json());
  const format = ':remote-addr ":method :url" :status :response-time ms';
  const statusRules = [{ from: 400, to: 499, level: 'warn' }];
  app.use(log4js.connectLogger(log, { level: 'auto', format, statusRules }));
  routes(app);
  app.use((error, request, response, _next) => {
    log.error(`${request.method} ${request.url} failed`, error.stack);
    response.status(500).json({ error: 'internal' });
  });
  const server = app.listen(8080, () => log.info('listening on :8080'));
  closers.push(() => new Promise((resolve) => server.close(resolve)));
}

function tariffs() {
  const http = require('axios').create({ baseURL: 'http://tariffs:8080', timeout: 3000, proxy: false });
  return async (path) => (await http.get(path)).data;
}

function setting(name, usual) {
  try {
    return Number(readFileSync(`/srv/${name}`, 'utf8'));
  } catch {
    return usual;
  }
}

module.exports = { broker, database, service, setting, sleep, tariffs, web };
