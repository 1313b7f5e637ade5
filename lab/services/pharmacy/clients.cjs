// The database, the partners' APIs and the contracts of events.
const { request } = require('node:http');
const { json } = require('node:stream/consumers');
const log = require('./logger.cjs');

function database() {
  const { Pool } = require('pg');
  const pool = new Pool({
    connectionString: `postgres://pharmacy:${process.env.PASSWORD}@db/pharmacy`,
    max: 5,
    connectionTimeoutMillis: 3000,
    statement_timeout: 5000,
  });
  pool.on('error', (err) => log.error('idle pg client error', { error: err.message }));
  return pool;
}

async function post(url, body, timeout) {
  const response = await new Promise((resolve, reject) => {
    const call = request(url, { method: 'POST', timeout }, resolve);
    call.on('timeout', () => call.destroy(new Error(`timeout of ${timeout}ms exceeded`)));
    call.on('error', (err) => reject(new Error(`POST ${url} failed: ${err.message}`)));
    call.end(JSON.stringify(body));
  });
  const answer = await json(response);
  if (response.statusCode >= 400) throw new Error(`POST ${url} responded with ${response.statusCode}`);
  return answer;
}

/** Returns what checks an `rx.approved`. */
function approvedContract() {
  const { z } = require('zod');
  const schema = z.object({ rxId: z.string(), quantity: z.number(), copayCents: z.number() });
  return (event) => {
    const issue = schema.safeParse(event).error?.issues[0];
    if (!issue) return;
    const err = new Error(`invalid rx.approved payload: ${issue.path.join('.')}: ${issue.message}`);
    throw Object.assign(err, { permanent: true });
  };
}

module.exports = { database, post, approvedContract };
