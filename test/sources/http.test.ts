import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { pauseAskedBy } from '#sources/dispatcher';
import { HttpClient } from '#sources/http';
import { SliceSize } from '#sources/slices';
import type { Endpoint } from '#sources/source';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { serve, sourceContext } from './harness.ts';

async function start(handler: Parameters<typeof serve>[0]) {
  const server = await serve(handler);
  onTestFinished(server.close);
  return server;
}

const clientOf = (url: string, endpoint: Partial<Endpoint> = {}, context = sourceContext()) =>
  new HttpClient({ url, credentialVariables: 'X_TOKEN', ...endpoint }, context);

describe('requests', () => {
  it('keep the path prefix and encode parameters', async () => {
    const server = await start(() => ({ ok: 1 }));
    const query = { q: 'a&b=c #', m: ['1', '2'], none: undefined };
    expect(await clientOf(`${server.url}/proxy/7/`).json({ path: '/api', query })).toEqual({ ok: 1 });
    const { pathname, searchParams } = server.requests[0].url;
    expect([pathname, ...searchParams].join(' ')).toBe('/proxy/7/api q,a&b=c # m,1 m,2');
  });

  it.each([
    ['', { token: 't0ken' }, 'Bearer t0ken'],
    ['', { user: 'u', password: 'p' }, `Basic ${btoa('u:p')}`],
    ['me:p%40ss@', { token: 't0ken' }, `Basic ${btoa('me:p@ss')}`],
    ['', { token: '', user: '' }, undefined],
  ])('sign in with %j and %j', async (login, endpoint, header) => {
    const server = await start(() => ({}));
    await clientOf(server.url.replace('//', `//${login}`), endpoint).json({ path: '/' });
    expect(server.requests[0].headers.authorization).toBe(header);
  });

  it('accept a compressed answer', async () => {
    const packed = gzipSync('x'.repeat(10_000));
    const server = await start((_, response) => response.setHeader('content-encoding', 'gzip').end(packed));
    expect(await clientOf(server.url).text({ path: '/' })).toHaveLength(10_000);
  });

  it('trust a private CA only if it is configured', async () => {
    const [key, cert] = ['key.pem', 'cert.pem'].map((name) => join(temporaryFolder(), name));
    const options = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1';
    execFileSync('openssl', [...options.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
    const tls = { key: readFileSync(key), cert: readFileSync(cert) };
    const server = createServer(tls, (_, response) => response.end('hello')).listen(0, '127.0.0.1');
    onTestFinished(() => server.close().closeAllConnections());
    await once(server, 'listening');
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    await expect(clientOf(url).text({ path: '/' })).rejects.toThrow(/self.signed certificate.*CA file/);
    expect(await clientOf(url, { caFile: cert }).text({ path: '/' })).toBe('hello');
    expect(() => clientOf(url, { caFile: `${cert}x` })).toThrow(/cannot be read \(ENOENT\)/);
  });
});

describe('failures', () => {
  it('are retried no sooner than Retry-After says', async () => {
    const times: number[] = [];
    const server = await start((_, response) =>
      times.push(performance.now()) === 1 ? response.writeHead(429, { 'retry-after': '1' }).end() : {},
    );
    await clientOf(server.url).json({ path: '/' });
    expect(times[1] - times[0]).toBeGreaterThan(950);
  });

  it.each([
    ['an empty answer that closes the connection', { connection: 'close', 'content-length': '0' }, ''],
    ['an answer that closes the connection', { connection: 'close' }, 'busy'],
    ['a large answer', {}, 'busy'.repeat(100_000)],
  ])('are retried with the same body after %s', async (_name, headers, text) => {
    const server = await start(({ body }, response) =>
      server.requests.length < 3 ? response.writeHead(503, headers).end(text) : { body },
    );
    expect(await clientOf(server.url).json({ path: '/', body: 'query' })).toEqual({ body: 'query' });
  });

  it.each(['HTTP/1.0 503 Busy\r\n\r\nbusy', 'HTTP/1.0 503 Busy\r\n\r\n', ''])(
    'are retried once if the connection ends after %j',
    async (text) => {
      const server = await start((_, response) =>
        server.requests.length === 1 ? void response.socket?.end(text) : { ok: 1 },
      );
      expect(await clientOf(server.url).json({ path: '/' })).toEqual({ ok: 1 });
      expect(server.requests).toHaveLength(2);
    },
  );

  it('quote the last of four answers', async () => {
    const server = await start((_, response) => response.writeHead(502).end(`try ${server.requests.length}`));
    await expect(clientOf(server.url).text({ path: '/' })).rejects.toThrow('HTTP 502: try 4');
  });

  it('end when the call is aborted during a pause', async () => {
    const controller = new AbortController();
    const server = await start((_, response) => response.writeHead(429, { 'retry-after': '50' }).end('wait'));
    const onRateLimit = () => void setImmediate(() => controller.abort(new Error('stop')));
    const client = clientOf(server.url, {}, { ...sourceContext({}, controller.signal), onRateLimit });
    await expect(client.text({ path: '/' })).rejects.toThrow('stop');
  });

  it('are reported at once if the server asks for a long pause', async () => {
    const server = await start((_, response) => response.writeHead(503, { 'retry-after': '600' }).end());
    await expect(clientOf(server.url).text({ path: '/' })).rejects.toThrow(/503.*again in 600 s/);
    expect(server.requests).toHaveLength(1);
  });

  it.each([
    ['2', 2000],
    ['Thu, 01 Jan 1970 00:00:10 GMT', 9000],
    ['soon', 0],
    ['', 0],
  ])('read Retry-After: %s', (header, delayMs) => expect(pauseAskedBy(header, 1000)).toBe(delayMs));

  it('name the variables after a refused login, without a retry or the credential', async () => {
    const token = 'k'.repeat(40);
    const server = await start((_, response) => response.writeHead(401).end(`${'.'.repeat(480)}${token}`));
    const error = await clientOf(server.url, { token }).text({ path: '/' }).catch(String);
    expect(error).toMatch(/401.*X_TOKEN/);
    expect(error).not.toContain('kkkk');
    expect(server.requests).toHaveLength(1);
  });

  it('include an answer that breaks off', async () => {
    const server = await start((_, response) => {
      if (server.requests.length === 2) response.end('whole');
      else response.write('half', () => response.destroy());
    });
    expect(await new SliceSize(2, 1).run(() => clientOf(server.url).text({ path: '/' }))).toBe('whole');
    await expect(async () => {
      for await (const _ of clientOf(server.url).stream({ path: '/' }));
    }).rejects.toThrow('broke off');
  });

  it('end when the call is aborted', async () => {
    const controller = new AbortController();
    const server = await start(() => controller.abort(new Error('stop')));
    const client = clientOf(server.url, {}, sourceContext({}, controller.signal));
    await expect(client.text({ path: '/' })).rejects.toThrow('stop');
  });
});

describe('redirects', () => {
  it('are followed on the same server', async () => {
    const server = await start(({ url }, response) =>
      url.pathname === '/new' ? { ok: 1 } : response.writeHead(307, { location: '/new' }).end(),
    );
    expect(await clientOf(server.url).json({ path: '/old' })).toEqual({ ok: 1 });
  });

  it.each([302, 307])('are refused to another server, also after one on the same (%i)', async (status) => {
    const other = await start(() => ({}));
    const server = await start(({ url }, response) =>
      response.writeHead(status, { location: url.pathname === '/' ? '/next' : other.url }).end(),
    );
    const client = clientOf(server.url, { token: 't0ken', headers: { 'x-key': 's3cret' } });
    await expect(client.json({ path: '/' })).rejects.toThrow(`redirects to ${other.url}, which is refused`);
    expect(other.requests).toEqual([]);
  });

  it('do not loop', async () => {
    const server = await start((_, response) => response.writeHead(302, { location: '/' }).end());
    await expect(clientOf(server.url).json({ path: '/' })).rejects.toThrow('Redirect loop');
  });
});
