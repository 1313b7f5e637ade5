import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parseSources } from '#sources/config';
import { endpointOf, standardVariables } from '#sources/endpoint';
import { HttpClient } from '#sources/http';
import { SliceSize } from '#sources/slices';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { serve, sourceContext } from './harness.ts';

async function start(handler) {
  const server = await serve(handler);
  onTestFinished(server.close);
  return server;
}

/** The client of the first definition. */
function clientOf(definitions, env = {}) {
  const [config] = parseSources(definitions, env);
  return new HttpClient(endpointOf(config, env, [standardVariables('X', env)]), sourceContext(env));
}

describe('a login', () => {
  const OTHER = 'https://other.example.com';
  it.each([
    ['its own server', ['a=jaeger'], { X_URL: 'URL' }, 'Bearer kinds-token'],
    ['the same server by address', ['a=jaeger:URL/path'], { X_URL: 'URL' }, 'Bearer kinds-token'],
    ['the only source', ['a=jaeger:URL', `b=loki:${OTHER}`], {}, 'Bearer kinds-token'],
    ['the only source without one', ['a=jaeger:URL', `b=jaeger:${OTHER}#user=u`], {}, 'Bearer kinds-token'],
    ['no other server', ['a=jaeger:URL'], { X_URL: OTHER }, undefined],
    ['neither of two servers', ['a=jaeger:URL', `b=jaeger:${OTHER}`], {}, undefined],
    ['a source that names it', ['a=jaeger:URL#token_env=OWN'], { OWN: 'own-token' }, 'Bearer own-token'],
    ['a user', ['a=jaeger:URL#user=me&password_env=OWN'], { OWN: 'pw' }, `Basic ${btoa('me:pw')}`],
  ])('goes to %s', async (_, definitions, variables, header) => {
    const server = await start(() => ({}));
    const fill = (value) => JSON.parse(JSON.stringify(value).replace(/(?<=[":])URL/g, server.url));
    await clientOf(fill(definitions), { X_TOKEN: 'kinds-token', ...fill(variables) }).json({ path: '/' });
    expect(server.requests[0].headers.authorization).toBe(header);
  });

  it('is read from a file, and comes with extra headers that no error shows', async () => {
    const server = await start(({ headers }, response) => response.writeHead(403).end(`${headers['x-key']}`));
    const file = join(temporaryFolder({ token: 'from-a-file\n' }), 'token');
    const options = `token_file=${file}&header.X-Team=shop&header_env.X-Key=KEY`;
    const request = clientOf([`a=jaeger:${server.url}#${options}`], { KEY: 'made-up-key' }).json({
      path: '/',
    });
    await expect(request).rejects.toThrow(/HTTP 403: \[REDACTED\]/);
    expect(server.requests[0].headers).toMatchObject({
      authorization: 'Bearer from-a-file',
      'x-team': 'shop',
      'x-key': 'made-up-key',
    });
  });

  it('that was withheld is explained after a refusal', async () => {
    const server = await start((_, response) => response.writeHead(401).end());
    const client = clientOf([`a=jaeger:${server.url}`], { X_URL: OTHER, X_TOKEN: 'kinds-token' });
    await expect(client.json({ path: '/' })).rejects.toThrow('set for another server');
  });

  it('must exist if an option names it', () => {
    expect(() => clientOf([`a=jaeger:${OTHER}#token_env=UNSET`])).toThrow('that one is not set');
    expect(() => clientOf([`a=jaeger:${OTHER}#token_file=/no/such`])).toThrow('cannot be read');
  });
});

describe('a slice', () => {
  it('shrinks after a timeout of the server, without repeating the request, and grows again', async () => {
    const server = await start(({ url }, response) =>
      Number(url.searchParams.get('n')) > 30 ? response.writeHead(504).end() : {},
    );
    const [client, slices] = [clientOf([`a=jaeger:${server.url}`]), new SliceSize(100, 1)];
    for (let i = 0; i < 5; i++)
      await slices.run((n) => client.json({ path: '/', query: { n: `${n}` }, mayShrink: true }));
    const sizes = server.requests.map(({ url }) => url.searchParams.get('n'));
    expect(sizes.join(' ')).toBe('100 50 25 25 25 25 50 25');
  });

  it('does not shrink after another error', async () => {
    const server = await start((_, response) => response.writeHead(400).end());
    const client = clientOf([`a=jaeger:${server.url}`]);
    await expect(new SliceSize(100, 1).run(() => client.json({ path: '/' }))).rejects.toThrow('HTTP 400');
    expect(server.requests).toHaveLength(1);
  });

  it.each([true, false])('waits for a silent server only once in all (mayShrink %s)', async (mayShrink) => {
    const server = await start(() => undefined);
    const client = clientOf([`a=jaeger:${server.url}#timeout=0.3`]);
    const request = new SliceSize(1000, 1).run(() => client.json({ path: '/', mayShrink }));
    await expect(request).rejects.toThrow('did not answer');
    expect(server.requests.length).toBeLessThanOrEqual(2);
  });
});
