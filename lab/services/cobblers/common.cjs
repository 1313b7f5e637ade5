// What the shop and the bench workers of a chain of cobblers share: log4js, MariaDB, NATS.
const log4js = require('log4js');
const mysql = require('mysql2/promise');
const nats = require('nats');

log4js.configure({
  appenders: { out: { type: 'stdout', layout: { type: 'basic' } } },
  categories: { default: { appenders: ['out'], level: 'info' } },
});

const pool = mysql.createPool({
  host: process.env.DB_HOST,
  user: 'cobblers',
  password: process.env.DB_PASSWORD,
  database: 'cobblers',
  connectionLimit: 6,
  queueLimit: 20,
  connectTimeout: 4000,
});

async function query(sql, values) {
  const began = Date.now();
  const [rows] = await pool.query({ sql, values, timeout: 6000 });
  if (Date.now() - began > 1000) log4js.getLogger('db').warn(`slow query (${Date.now() - began} ms): ${sql}`);
  return rows;
}

async function connectNats(name) {
  const log = log4js.getLogger('nats');
  const options = {
    name,
    maxReconnectAttempts: -1,
    pingInterval: 4000,
    timeout: 4000,
    waitOnFirstConnect: true,
  };
  const connection = await nats.connect({ servers: 'nats:4222', ...options });
  log.info(`connected to ${connection.getServer()}`);
  void (async () => {
    for await (const { type, data } of connection.status())
      if (type !== 'pingTimer') log[type === 'reconnect' ? 'info' : 'warn'](`${type}: ${data}`);
  })();
  return connection;
}

module.exports = { connectNats, logger: log4js.getLogger, pool, query };
