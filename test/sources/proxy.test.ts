import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { UserError } from '#common/user-error';
import { HttpClient } from '#sources/http';
import { proxyFor } from '#sources/proxy';
import type { Endpoint, Environment } from '#sources/source';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { serve, sourceContext } from './harness.ts';

// Each proxy here answers for the server itself, so no name is resolved and nothing leaves loopback.
const SERVER = 'logs.test:3100';
const LOGIN = 'me:s3cret%40word';

const get = (url: string, env: Environment, endpoint: Partial<Endpoint> = {}) =>
  new HttpClient({ url, credentialVariables: 'X_TOKEN', ...endpoint }, sourceContext(env)).text({
    path: '/a',
  });

/** A proxy that allows no CONNECT. */
async function forwardingProxy(handler: Parameters<typeof serve>[0] = () => 'hello') {
  const proxy = await serve(handler);
  onTestFinished(proxy.close);
  return { ...proxy, address: new URL(proxy.url).host };
}

async function listen(server: Server): Promise<string> {
  server.on('connection', (socket) => onTestFinished(() => void socket.destroy()));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function certificateFor(name: string) {
  const [keyFile, file] = [join(temporaryFolder(), 'key.pem'), join(temporaryFolder(), 'cert.pem')];
  const options = `req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=${name}`;
  execFileSync('openssl', [...options.split(' '), '-keyout', keyFile, '-out', file], { stdio: 'ignore' });
  return { file, key: readFileSync(keyFile), cert: readFileSync(file) };
}

describe('an http:// server behind a proxy', () => {
  it.each([
    ['http_proxy', 'http://ADDRESS/'],
    ['http_proxy', 'ADDRESS'],
    ['HTTP_PROXY', ' ADDRESS '],
    ['ALL_PROXY', 'HTTP://ADDRESS'],
  ])('is asked without a tunnel with %s=%s', async (variable, value) => {
    const { address, requests } = await forwardingProxy();
    expect(await get(`http://${SERVER}`, { [variable]: value.replace('ADDRESS', address) })).toBe('"hello"');
    expect(requests.map(({ url, headers }) => [url.href, headers.host])).toEqual([
      [`http://${SERVER}/a`, SERVER],
    ]);
  });

  it('gets both logins, also after a retry and a redirect', async () => {
    const statuses = [503, 307, 200];
    const { address, requests } = await forwardingProxy((_, response) =>
      response.writeHead(statuses.shift() ?? 500, { location: '/b' }).end('hello'),
    );
    expect(await get(`http://${SERVER}`, { http_proxy: `${LOGIN}@${address}` }, { token: 't0ken' })).toBe(
      'hello',
    );
    expect(requests.map(({ url }) => url.href)).toEqual(
      ['a', 'a', 'b'].map((path) => `http://${SERVER}/${path}`),
    );
    for (const { headers } of requests)
      expect(headers).toMatchObject({
        host: SERVER,
        authorization: 'Bearer t0ken',
        'proxy-authorization': `Basic ${btoa('me:s3cret@word')}`,
      });
  });

  it('may not redirect to another server', async () => {
    const { address, requests } = await forwardingProxy((_, response) =>
      response.writeHead(302, { location: 'http://other.test/' }).end(),
    );
    await expect(get(`http://${SERVER}`, { http_proxy: address })).rejects.toThrow(
      /redirects to http:..other/,
    );
    expect(requests).toHaveLength(1);
  });

  it.each([
    [407, /HTTP 407.*USER:PASSWORD@ in http_proxy/],
    [403, /HTTP 403.*went to the proxy http:..127.0.0.1:\d+, from http_proxy/],
  ])('names the variable after HTTP %d, and not its password', async (status, message) => {
    const { address } = await forwardingProxy(({ headers }, response) =>
      response.writeHead(status).end(`refused s3cret@word, sent as ${headers['proxy-authorization']}`),
    );
    const said = await get(`http://${SERVER}`, { http_proxy: `${LOGIN}@${address}` }).catch(String);
    expect(said).toMatch(message);
    for (const secret of ['s3cret', btoa('me:s3cret@word')]) expect(said).not.toContain(secret);
  });

  it('is reached through SOCKS 5, which resolves its name', async () => {
    const server = createHttpServer((_, response) => response.end('hello'));
    const received: string[] = [];
    // The answers to the greeting, the login and the request for a connection.
    const answers = [Buffer.of(5, 2), Buffer.of(1, 0), Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0)];
    const negotiate = async (socket: Socket) => {
      for (const answer of answers) {
        received.push(String(await once(socket, 'data')));
        socket.write(answer);
      }
      server.emit('connection', socket);
    };
    const address = await listen(createServer(negotiate));
    expect(await get(`http://${SERVER}`, { all_proxy: `socks5h://${LOGIN}@${address}` })).toBe('hello');
    expect(received.slice(1)).toEqual([
      expect.stringContaining('s3cret@word'),
      expect.stringContaining('logs.test'),
    ]);
  });

  it('is asked without a tunnel through a proxy with TLS, whose own certificate is checked', async () => {
    const { file, ...tls } = certificateFor('IP:127.0.0.1');
    const address = await listen(createHttpsServer(tls, ({ url }, response) => response.end(url)));
    const env = { http_proxy: `https://${address}` };
    await expect(get(`http://${SERVER}`, env)).rejects.toThrow(/self.signed certificate.*from http_proxy/);
    expect(await get(`http://${SERVER}`, env, { caFile: file })).toBe(`http://${SERVER}/a`);
  });
});

describe('an https:// server behind a proxy', () => {
  it("gets a tunnel, and never the proxy's login", async () => {
    const { file, ...tls } = certificateFor('DNS:logs.test');
    const server = createHttpsServer(tls, ({ headers }, response) => response.end(JSON.stringify(headers)));
    const proxy = createHttpServer().on('connect', ({ url, headers }, socket) => {
      const isAllowed =
        url === SERVER && headers['proxy-authorization'] === `Basic ${btoa('me:s3cret@word')}`;
      if (!isAllowed) return void socket.end('HTTP/1.1 407 Login\r\n\r\n');
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      server.emit('connection', socket);
    });
    const address = await listen(proxy);
    const seen = JSON.parse(
      await get(`https://${SERVER}`, { HTTPS_PROXY: `${LOGIN}@${address}` }, { caFile: file }),
    );
    expect(seen.host).toBe(SERVER);
    expect(seen).not.toHaveProperty('proxy-authorization');
    await expect(get(`https://${SERVER}`, { HTTPS_PROXY: address })).rejects.toThrow(
      /proxy refused.*407.*USER:PASSWORD@.*from HTTPS_PROXY/,
    );
  });

  it.each([403, 502])("does not take the proxy's HTTP %d for an answer of the server", async (status) => {
    const proxy = createHttpServer().on('connect', (_, socket) =>
      socket.end(`HTTP/1.1 ${status} No\r\n\r\n`),
    );
    const said = await get(`https://${SERVER}`, { https_proxy: await listen(proxy) }).catch(String);
    expect(said).toContain(`The proxy refused to connect to the server, with HTTP ${status}.`);
    expect(said).not.toContain('credentials');
  });

  it("checks the certificate of a proxy with TLS, and not against the source's CA", async () => {
    const { file, ...tls } = certificateFor('IP:127.0.0.1');
    const env = { https_proxy: `https://${await listen(createHttpsServer(tls))}` };
    await expect(get(`https://${SERVER}`, env, { caFile: file })).rejects.toThrow(
      /self.signed certificate.*from https_proxy/,
    );
  });
});

describe('the choice of a proxy', () => {
  it.each<[string, Environment, string | undefined]>([
    ['http://a.test', { http_proxy: 'low:1', HTTP_PROXY: 'up:1' }, 'http://low:1'],
    [
      'http://a.test',
      { http_proxy: '', HTTP_PROXY: '[fd00::1]:1', all_proxy: 'all:1' },
      'http://[fd00::1]:1',
    ],
    ['http://a.test', { https_proxy: 'ftp://unused' }, undefined],
    ['https://a.test', { http_proxy: 'plain:1' }, 'http://plain:1'],
    ['https://a.test', { all_proxy: 'socks://all' }, 'socks5://all'],
    ['http://localhost:3100', { http_proxy: 'ftp://unused' }, undefined],
    ['http://a.test', { http_proxy: 'ftp://unused', NO_PROXY: 'a.test' }, undefined],
  ])('for %s with %j is %s', (server, env, origin) => {
    expect(proxyFor(new URL(server), env)?.origin).toBe(origin);
  });

  it.each([
    ['*', 'a.test', true],
    ['b.test, A.test', 'logs.a.test', true],
    ['.a.test', 'a.test.', true],
    ['*.a.test:80', 'logs.a.test', true],
    ['10.0.0.0/8', '10.1.2.3:3100', true],
    ['10.1.2.3:3100', '10.1.2.3:3100', true],
    ['fd00::/8', '[fd00::1]', true],
    ['fd00:0::1', '[fd00::1]', true],
    ['[fd00::1]', '[fd00::1]', true],
    ['172.16.0.0/12', '172.31.0.1', true],
    ['172.16.0.0/12', '172.32.0.1', false],
    ['fd00::/8', '[fe00::fd00]', false],
    ['fd00::1', '[fd00:1::]', false],
    [',', 'a.test', false],
    ['a.test', 'data.test', false],
    ['a.test:81', 'a.test', false],
    ['2.3', '10.1.2.3', false],
    ['10.0.0.0/16', '10.1.2.3', false],
    ['10.0.0.0/,10.0.0.0/33,::/0', '10.1.2.3', false],
  ])('with no_proxy=%s exempts %s: %s', (no_proxy, host, isExempt) => {
    expect(proxyFor(new URL(`http://${host}`), { http_proxy: 'proxy:1', no_proxy }) === undefined).toBe(
      isExempt,
    );
  });

  it.each([
    'me:s3cret@proxy:port',
    'socks4://me:s3cret@proxy:1080',
    'http://me:s3cret/word@proxy:3128',
    'me:12#s3cret@proxy:3128',
    'http://me:s3cret@proxy/settings.pac',
    'socks5://',
  ])('refuses %s without quoting it', (HTTPS_PROXY) => {
    const choose = () => proxyFor(new URL('https://a.test'), { HTTPS_PROXY });
    expect(choose).toThrow(UserError);
    expect(choose).toThrow(/^HTTPS_PROXY names no usable proxy\. Expected HOST:PORT/);
    expect(choose).not.toThrow(/s3cret/);
  });
});
