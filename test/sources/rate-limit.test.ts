import { expect, it, onTestFinished } from 'vitest';
import { connect } from '#sources/connection';
import { fetchTelemetry } from '#sources/fetch-telemetry';
import { fetchFrom } from '../servers/support/run.ts';
import { serve } from './harness.ts';

/** Ends a call at its second request, after a first that got this status. */
async function stopAfter(status: number, args: object): Promise<string> {
  const stop = new AbortController();
  const server = await serve((_request, response) => {
    if (server.requests.length > 1) stop.abort();
    return response.writeHead(status).end();
  });
  onTestFinished(() => server.close());
  const sources = [{ name: 't', kind: 'tempo', address: server.url, options: {} }];
  return fetchTelemetry({ source: 't', ...args }, sources, { signal: stop.signal }).then(String, String);
}

it.each([{}, { describe: true }])(
  'names a rate limit, and only that, when a call ends early: %o',
  async (args) => {
    expect(await stopAfter(429, args)).toMatch(/rate limit refused 1 request \(HTTP 429\)/);
    expect(await stopAfter(502, args)).toMatch(/^(?!.*rate limit).*shorter window/);
  },
);

it('gives the pause that the server asked for', async () => {
  const server = await serve((_request, response) => response.writeHead(429, { 'retry-after': '90' }).end());
  onTestFinished(() => server.close());
  const config = { name: 't', kind: 'tempo', address: server.url, options: {} };
  const connection = await connect(config, {}, new AbortController().signal);
  await expect(connection.source.check()).rejects.toThrow('429');
  expect(connection.rateLimit).toContain('wait at least 90 s');
  await expect(fetchFrom(`tempo:${server.url}`, {})).rejects.toThrow('try again in 90 s');
});
