// A scripted stand-in for OpenAI's chat completions, with that API's error bodies and morgan's access log.
// It calls each tool it is offered once, again after a failure or when told to, and then answers.
// /srv/limits.json may hold `perMinute` (requests, in a bucket that refills steadily).
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const load = createRequire(`${process.env.PACKAGES}/`);
const express = load('express');

const KEY = 'sk-lab-of-this-year';
const LIMITS = '/srv/limits.json';
const bucket = { left: 3, at: Date.now() };
const refuse = (response, status, type, code, message) =>
  response.status(status).json({ error: { message, type, param: null, code } });

/** Seconds until a request may pass; 0 when this one does. */
function waitOf(perMinute) {
  bucket.left = Math.min(3, bucket.left + ((Date.now() - bucket.at) * perMinute) / 60_000);
  bucket.at = Date.now();
  if (bucket.left < 1) return ((1 - bucket.left) * 60) / perMinute;
  bucket.left -= 1;
  return 0;
}

function reply({ messages, tools }) {
  const called = messages.flatMap(({ tool_calls = [] }) => tool_calls.map((call) => call.function.name));
  const isTold = messages[0].content.includes('again until');
  const mayRetry = /^Error/.test(messages.at(-1).content) && called.at(-1) !== called.at(-2);
  const next = tools.map((tool) => tool.function.name).find((name) => !called.includes(name));
  const name = (isTold || mayRetry ? called.at(-1) : undefined) ?? next;
  if (name === undefined) return { role: 'assistant', content: 'Here is what I found for your trip.' };
  const call = { name, arguments: JSON.stringify({ city: messages[1].content.split(' ').at(-1) }) };
  const id = `call_${randomUUID().slice(0, 8)}`;
  return { role: 'assistant', content: null, tool_calls: [{ id, type: 'function', function: call }] };
}

const app = express().use(load('morgan')('combined'), express.json());
app.post('/v1/chat/completions', async ({ body, headers }, response) => {
  const { perMinute = 10_000 } = existsSync(LIMITS) ? JSON.parse(readFileSync(LIMITS)) : {};
  const key = headers.authorization.replace('Bearer ', '');
  response.set('x-request-id', `req_${randomUUID().replaceAll('-', '')}`);
  if (key !== KEY) {
    const message = `Incorrect API key provided: ${key.slice(0, 8)}*******${key.slice(-4)}. You can find your API key at https://platform.openai.com/account/api-keys.`;
    return refuse(response, 401, 'invalid_request_error', 'invalid_api_key', message);
  }
  const wait = perMinute < 10_000 ? waitOf(perMinute) : 0;
  if (wait > 0) {
    const message = `Rate limit reached for ${body.model} in organization org-lab on requests per min (RPM): Limit ${perMinute}, Used ${perMinute}, Requested 1. Please try again in ${wait.toFixed(3)}s. Visit https://platform.openai.com/account/rate-limits to learn more.`;
    return refuse(
      response.set('retry-after', Math.ceil(wait)),
      429,
      'requests',
      'rate_limit_exceeded',
      message,
    );
  }
  await sleep(80 + 200 * Math.random());
  const message = reply(body);
  const read = Math.round(JSON.stringify(body).length / 4);
  response.json({
    id: `chatcmpl-${randomUUID()}`,
    object: 'chat.completion',
    created: Math.floor(Date.now() / 1000),
    model: body.model,
    choices: [{ index: 0, message, finish_reason: message.tool_calls ? 'tool_calls' : 'stop' }],
    usage: { prompt_tokens: read, completion_tokens: 24, total_tokens: read + 24 },
  });
});
app.listen(8000, () => process.stdout.write('Listening on port 8000\n'));
