// Acts like Grafana's data source proxy: a path prefix and a bearer token in front of a server.
import { serve } from '../../sources/harness.ts';

const PREFIX = '/api/datasources/proxy/uid/abc123';
export const PROXY_TOKEN = 'viewer-token-0123456789';

export async function startProxy(target: string) {
  const server = await serve(async ({ method, url, headers }, response) => {
    if (headers.authorization !== `Bearer ${PROXY_TOKEN}`) return response.writeHead(401).end('Unauthorized');
    if (method !== 'GET' || !url.pathname.startsWith(`${PREFIX}/`)) return response.writeHead(404).end();
    const forwarded = Object.entries(headers).filter(([name]) => name.startsWith('x-')) as [string, string][];
    const answer = await fetch(`${target}${url.pathname.slice(PREFIX.length)}${url.search}`, {
      headers: forwarded,
    });
    return response.writeHead(answer.status).end(await answer.text());
  });
  return { ...server, url: `${server.url}${PREFIX}` };
}
