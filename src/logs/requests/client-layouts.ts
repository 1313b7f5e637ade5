import type { Layout } from './served-request.ts';

const STATUS = String.raw`(?<status>[1-5]\d\d)`;
const HOST = String.raw`https?://(?<host>[\w.-]{1,253}(?::\d{1,5})?)`;
const MS = String.raw`(?<ms>\d{1,9}(?:\.\d{1,9})?)ms`;

/** How HTTP clients tell of an answer that they got, with groups `status`, `host` or the `name` of the client, and perhaps `ms`. */
const LINES = [
  // HTTPX and urllib3.
  String.raw`\bHTTP Request: [A-Z]{3,7} ${HOST}\S{0,2000} "HTTP/\d(?:\.\d)? ${STATUS}`,
  String.raw`${HOST} "[A-Z]{3,7} /\S{0,2000} HTTP/\d\.\d" ${STATUS} `,
  // OkHttp and Feign.
  String.raw`<-- ${STATUS} [A-Za-z ]{0,32}${HOST}\S{0,2000} \(${MS}`,
  String.raw`\[(?<name>\w{1,80})#\w{1,80}\] <--- HTTP/\d(?:\.\d)? ${STATUS} [A-Za-z ]{0,32}\(${MS}\)`,
  // The clients of .NET's factory; those without a name of their own call whomever.
  String.raw`\bHttpClient\.(?!Default\.)(?<name>[\w-]{1,80})\.ClientHandler\b.{1,20}Received HTTP response (?:headers )?after ${MS} - ${STATUS}`,
];

/** The service that a client is named after: `Stock` of `IStockApiClient`. */
function serviceOfClient(name: string): string {
  return name.replace(/^I(?=[A-Z][a-z])|(?<=.)(?:Service|Feign|Http|Api){0,3}(?:Client|Api)$/g, '');
}

/** An application's word on a call of its own: it stands to the one it calls as a proxy does to its servers. */
export const CLIENT_LAYOUTS: readonly Layout[] = LINES.map((source) => {
  const line = new RegExp(source);
  return (text) => {
    const { status, host, name = '', ms } = line.exec(text)?.groups ?? {};
    if (status === undefined) return undefined;
    return {
      status: Number(status),
      service: host ?? serviceOfClient(name),
      upstream: host,
      failure: undefined,
      durationMs: ms === undefined ? undefined : Number(ms),
      isDatedAtEnd: true,
    };
  };
});
