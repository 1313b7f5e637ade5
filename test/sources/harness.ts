import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type {
  Environment,
  FetchedPage,
  FetchRequest,
  SourceConfig,
  SourceContext,
  SourceKind,
} from '#sources/source';

export function sourceContext(env: Environment = {}, signal = new AbortController().signal): SourceContext {
  return { env, signal, addSecret() {}, identify() {} };
}

/** All pages of a fetch, and the lines of each file. */
export async function drain(
  kind: SourceKind,
  config: Partial<SourceConfig>,
  request: Pick<FetchRequest, 'sinceMs' | 'untilMs'> & Partial<FetchRequest>,
  env: Environment = {},
) {
  const source = kind.open(
    { name: 'test', kind: 'test', address: '', options: {}, ...config },
    sourceContext(env),
  );
  const pages: FetchedPage[] = [];
  for await (const page of source.fetch({ selector: '', maxRecords: Infinity, ...request })) pages.push(page);
  const files: Record<string, string[]> = Object.create(null);
  for (const { file, text } of pages.flatMap(({ entries }) => entries)) {
    files[file.join('/')] ??= [];
    files[file.join('/')]?.push(...text.split('\n'));
  }
  const missing = pages.flatMap((page) => page.missing ?? []);
  return { pages, files, missing, warnings: pages.flatMap((page) => page.warnings ?? []) };
}

export interface Received {
  method: string;
  url: URL;
  headers: IncomingHttpHeaders;
  body: string;
}

/** A server on loopback. What the handler returns is sent as JSON; if it returns undefined, it answers itself. */
export async function serve(handler: (request: Received, response: ServerResponse) => unknown) {
  const requests: Received[] = [];
  const server = createServer(async (incoming, response) => {
    const body = Buffer.concat(await incoming.toArray()).toString();
    const { method = '', headers } = incoming;
    const request = { method, url: new URL(incoming.url ?? '', 'http://127.0.0.1'), headers, body };
    requests.push(request);
    const answer = await handler(request, response);
    if (answer === undefined || answer === response) return;
    response.setHeader('content-type', 'application/json').end(JSON.stringify(answer));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
