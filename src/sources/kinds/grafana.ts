/**
 * The source for Loki, Tempo and Prometheus behind Grafana. A call's `scope` names one of Grafana's data sources, and
 * the ordinary client of that product then reads it through Grafana's API.
 */

import * as z from 'zod';
import { soleItem } from '#common/collections';
import { iso } from '#common/iso';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import { requestOf } from '../arguments.ts';
import { endpointOf, standardVariables } from '../endpoint.ts';
import { HttpClient } from '../http.ts';
import {
  type Endpoint,
  type FetchedPage,
  type FetchRequest,
  type LabelListing,
  type SourceConfig,
  type SourceContext,
  type SourceDescription,
  type SourceKind,
  type SourceQuery,
  type SourceReader,
  UnknownName,
} from '../source.ts';
import { lokiSource } from './loki/index.ts';
import { prometheusSource } from './prometheus.ts';
import { tempoSource } from './tempo.ts';

/** Amazon's and Azure's Prometheus. Their plugins sign the requests, which the proxy leaves out. */
const MANAGED = ['grafana-amazonprometheus-datasource', 'grafana-azureprometheus-datasource'];
/** The client for each `type` of data source. */
const CLIENTS: ReadonlyMap<string, SourceKind> = new Map([
  ['loki', lokiSource],
  ['tempo', tempoSource],
  ['prometheus', prometheusSource],
  ...MANAGED.map((type) => [type, prometheusSource] as const),
]);
/** What a plugin puts before the path of a request for its resources. Tempo's serves no searches or traces there. */
const RESOURCE_PREFIXES: ReadonlyMap<SourceKind, string> = new Map([
  [lokiSource, '/loki/api/v1'],
  [prometheusSource, ''],
]);
const NAMES_SHOWN = 12;
/** A uid becomes a segment of a path. */
const UID = /^[\w-]{1,100}$/;

const listSchema = z.array(z.object({ uid: z.string(), name: z.string(), type: z.string() }));

type DataSource = z.output<typeof listSchema>[number] & { client: SourceKind };

export const grafanaSource: SourceKind = {
  signal: 'logs',
  selectorHelp:
    'That of the data source in "scope": LogQL for Loki (logs), TraceQL for Tempo (traces), PromQL for Prometheus (metrics).',
  emptyHelp: 'Describe the source to list its data sources.',
  options: ['node', 'limit', 'cutoff', 'step'],
  scope: 'data source',
  open: (config, context) => new Grafana(config, context),
};

class Grafana implements SourceReader {
  delegate: SourceKind | undefined;
  readonly #config: SourceConfig;
  readonly #context: SourceContext;
  readonly #endpoint: Endpoint;
  readonly #http: HttpClient;

  constructor(config: SourceConfig, context: SourceContext) {
    const { env } = context;
    const variables = {
      ...standardVariables('GRAFANA', env),
      token: env.GRAFANA_SERVICE_ACCOUNT_TOKEN || env.GRAFANA_TOKEN,
      headers: { 'x-grafana-org-id': env.GRAFANA_ORG_ID?.trim() },
      credentialVariables: 'GRAFANA_SERVICE_ACCOUNT_TOKEN or GRAFANA_TOKEN',
    };
    this.#config = config;
    this.#context = context;
    this.#endpoint = endpointOf(config, env, [variables]);
    this.#http = new HttpClient(this.#endpoint, context);
  }

  async check(): Promise<string> {
    const { usable } = await this.#list();
    return `Grafana, data sources: ${listAndCount(usable, NAMES_SHOWN, ({ name, type }) => `${name} (${type})`)}`;
  }

  async *fetch(request: FetchRequest): AsyncGenerator<FetchedPage> {
    const chosen = choose((await this.#list()).usable, request.scope);
    const pages = this.#open(chosen).fetch({ ...request, ...forClient(request, chosen) });
    for await (const page of pages) yield { ...page, signal: chosen.client.signal };
  }

  async describe(request: SourceQuery): Promise<SourceDescription> {
    const { usable, warnings } = await this.#list();
    const scopes = namesListing('data source', usable);
    if (request.scope === undefined && usable.length > 1) {
      const types = [...Map.groupBy(usable, ({ type, client }) => `${type} (${client.signal})`)];
      const labels = types.map(([name, group]) => namesListing(name, group));
      return { scopes, labels, warnings, nextScopes: labels.flatMap(({ values }) => values[0]?.value ?? []) };
    }
    const chosen = choose(usable, request.scope);
    return { ...(await this.#open(chosen).describe(forClient(request, chosen))), scopes, scope: chosen.name };
  }

  /** @throws UserError if no data source can be read */
  async #list(): Promise<{ usable: DataSource[]; warnings: string[] }> {
    const listed = listSchema.safeParse(await this.#http.json({ path: '/api/datasources' }));
    if (!listed.success)
      throw new UserError(
        "The answer is not Grafana's list of data sources. Check that the source's URL is that of Grafana's home page, and that Grafana is version 9 or later.",
      );
    const usable: DataSource[] = [];
    const others: string[] = [];
    for (const { uid, name, type } of listed.data) {
      const client = CLIENTS.get(type);
      if (client && UID.test(uid)) usable.push({ uid, name, type, client });
      else others.push(`${name} (${type})`);
    }
    const skipped = `Not readable through Grafana: ${listAndCount(others, NAMES_SHOWN)}.`;
    const warnings = others.length > 0 ? [skipped] : [];
    if (usable.length > 0) return { usable, warnings };
    throw new UserError(
      [
        'Grafana lists no Loki, Tempo or Prometheus data source. Check the organization (GRAFANA_ORG_ID) of the account, and that it has the permission datasources:read.',
        ...warnings,
      ].join(' '),
    );
  }

  /**
   * The address is Grafana's own with a longer path: that of its proxy or of the plugin's resources, since hosted
   * Grafanas close one or the other. The `url` that Grafana lists for a data source is never used.
   */
  #open({ uid, type, client }: DataSource): SourceReader {
    const url = new URL(this.#endpoint.url);
    const api = `${url.pathname.replace(/\/$/, '')}/api/datasources`;
    const [proxy, resources] = [`${api}/proxy/uid/${uid}`, `${api}/uid/${uid}/resources`];
    const [first, path] = MANAGED.includes(type) ? [resources, proxy] : [proxy, resources];
    const implied = RESOURCE_PREFIXES.get(client);
    url.pathname = first;
    const endpoint = {
      ...this.#endpoint,
      url: url.href,
      fallback: implied === undefined ? undefined : { path, implied },
    };
    this.delegate = client;
    return client.open({ ...this.#config, endpoint }, this.#context);
  }
}

/** A scope is a name, a uid, or a type that only one data source has. */
function choose(usable: readonly DataSource[], scope: string | undefined): DataSource {
  const wanted = scope?.toLowerCase();
  const exact = usable.find(({ name }) => name === scope) ?? usable.find(({ uid }) => uid === scope);
  const [first, second] = usable.filter(
    ({ name, type }) => wanted === undefined || wanted === type || wanted === name.toLowerCase(),
  );
  const managed =
    wanted === 'prometheus' && !first ? usable.filter(({ type }) => MANAGED.includes(type)) : [];
  const chosen = exact ?? (second ? undefined : first) ?? soleItem(managed);
  if (chosen) return chosen;
  throw new UnknownName(
    first || managed.length > 0
      ? 'Several data sources fit. Give the name of one as "scope".'
      : `Grafana has no Loki, Tempo or Prometheus data source "${scope}".`,
  );
}

/** The request as the client would get it directly: without the scope, and with a trace id recognized. */
function forClient({ sinceMs, untilMs, selector }: SourceQuery, { client }: DataSource): SourceQuery {
  return requestOf({ since: iso(sinceMs), until: iso(untilMs - 1), selector }, client);
}

function namesListing(name: string, dataSources: readonly DataSource[]): LabelListing {
  return { name, values: dataSources.map((dataSource) => ({ value: dataSource.name })) };
}
