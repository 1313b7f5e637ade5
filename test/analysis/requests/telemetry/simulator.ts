/** Simulates one hour of a parcel shipping API. Times are in milliseconds from the start unless named otherwise. */

import { Arrivals } from '../../../common/statistics/arrivals.ts';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export type Attributes = Record<string, string | number>;

export class Random extends Arrivals {
  below = (limit: number): number => Math.floor(this.next() * limit);
  chance = (share: number): boolean => this.next() < share;
  normal = (): number => Math.sqrt(-2 * Math.log(1 - this.next())) * Math.cos(2 * Math.PI * this.next());
  /** Log-normal around a median; one value in a hundred also gets a Pareto factor. */
  latency = (median: number): number =>
    median *
    Math.exp(0.4 * this.normal()) *
    (this.chance(0.01) ? Math.min(25, 3 / (1 - this.next()) ** 0.6) : 1);
  text = (length: number, alphabet = '0123456789abcdef'): string =>
    Array.from({ length }, () => alphabet[this.below(alphabet.length)]).join('');
  pick = <T>(items: readonly T[]): T => items[this.below(items.length)] as T;
  weighted(weights: Record<string, number>): string {
    let rest = this.next() * Object.values(weights).reduce((sum, weight) => sum + weight);
    for (const [key, weight] of Object.entries(weights)) {
      rest -= weight;
      if (rest < 0) return key;
    }
    return '';
  }
}

/** The first wording is the status message of the span; logs use any. `#` stands for a number. */
export interface Failure {
  type: string;
  wordings: string[];
  status?: number;
}
export interface Problem {
  service?: string;
  operation?: string;
  from?: number;
  to?: number;
  /** Attributes of the request or of the pod. */
  where?: Record<string, string[]>;
  /** The replica, counted from 0. */
  slot?: number;
  share?: number;
  error?: Failure;
  addMs?: number;
  factor?: number;
}
interface Rollout {
  service: string;
  version: string;
  at: number;
  slots?: number[];
  rollbackAt?: number;
}
export interface Plan {
  problems?: Problem[];
  rollouts?: Rollout[];
  events?: { service: string; at: number; body: string }[];
  /** The relative rate of requests, at most 1. */
  load?: (time: number) => number;
  /** Changes to the weights of entry operations. */
  traffic?: { from: number; weights: Record<string, number> };
  surge?: { from: number; entry: string; tenant: string; factor: number };
  dead?: { service: string; from: number };
  /** Pool use climbs from `from` and reaches the limit at `fullAt`. */
  pool?: { service: string; from: number; fullAt: number };
}
export interface Pod {
  service: string;
  slot: number;
  name: string;
  from: number;
  to: number;
  resource: Attributes;
}
export interface Span {
  pod: Pod;
  traceId: string;
  spanId: string;
  parentSpanId: string | undefined;
  name: string;
  kind: 'internal' | 'server' | 'client';
  start: number;
  end: number;
  attributes: Attributes;
  error?: string;
}
export interface Log {
  pod: Pod;
  time: number;
  level: 'INFO' | 'WARN' | 'ERROR';
  body: string;
  span?: Span;
}
/** `upstream` is the last pod that the gateway called. */
export interface Request {
  root: Span;
  attributes: Attributes;
  upstream?: string;
}

const REPLICAS = {
  gateway: 3,
  shipments: 9,
  rates: 4,
  tracking: 4,
  accounts: 3,
  labels: 3,
  geocoder: 3,
  notifier: 2,
};

/** The weight of each entry operation, and the operations that it calls. */
const ENTRIES: Record<string, [weight: number, ...calls: string[]]> = {
  'GET /v1/track/{id}': [28, 'GetStatus'],
  'POST /v1/quotes': [19, 'Authorize', 'GetQuote'],
  'POST /v1/shipments': [17, 'Authorize', 'CreateShipment'],
  'GET /v1/shipments': [12, 'Authorize', 'ListShipments'],
  'GET /v1/account': [7, 'Authorize', 'GetProfile'],
  'POST /v1/addresses/validate': [6, 'ResolveAddress'],
  'POST /v1/pickups': [5, 'Authorize', 'SchedulePickup'],
  'GET /v1/labels/{id}': [3, 'Authorize', 'RenderLabel'],
  'GET /v1/invoices': [2, 'Authorize', 'ListInvoices'],
  'DELETE /v1/shipments/{id}': [1, 'Authorize', 'CancelShipment'],
  'GET /v1/emissions': [0, 'Authorize', 'ListShipments'],
};

/** The service, median own time and calls of each operation. Other names are cache commands or SQL statements. */
const OPERATIONS: Record<string, [service: string, ms: number, ...calls: string[]]> = {
  Authorize: ['accounts', 3, 'HGET'],
  GetProfile: ['accounts', 6, 'SELECT accounts'],
  ListInvoices: ['accounts', 25, 'SELECT invoices'],
  GetStatus: ['tracking', 9, 'HGET', 'SELECT scan_events'],
  GetQuote: ['rates', 30, 'ResolveAddress', 'SELECT tariffs'],
  PricePickup: ['rates', 12, 'FindDepot'],
  ResolveAddress: ['geocoder', 14],
  FindDepot: ['geocoder', 8, 'SELECT depots'],
  CreateShipment: ['shipments', 22, 'INSERT shipments', 'RenderLabel', 'SendEmail'],
  ListShipments: ['shipments', 15, 'SELECT shipments'],
  SchedulePickup: ['shipments', 16, 'PricePickup', 'INSERT pickups'],
  CancelShipment: ['shipments', 10, 'UPDATE shipments'],
  RenderLabel: ['labels', 85],
  SendEmail: ['notifier', 18],
};
/** Callers go on when these fail. */
const OPTIONAL = ['HGET', 'SendEmail'];
const DEADLINES: Record<string, number> = { RenderLabel: 2000 };
const GRPC_CODES: Record<number, number> = { 200: 0, 401: 16, 404: 5, 500: 13, 503: 14, 504: 4 };
export const DATABASE_USERS = ['accounts', 'tracking', 'rates', 'geocoder', 'shipments'];

export const failure = (type: string, ...wordings: string[]): Failure => ({ type, wordings });

const ONE_OFF_ERRORS = [
  'unexpected end of JSON input',
  'Invalid time value',
  'write EPIPE',
  'incorrect header check',
  'URI malformed',
];
const CHATTER: [Log['level'], string][] = [
  ['INFO', 'refreshed service discovery in # ms'],
  ['INFO', 'flushed # audit records'],
  ['INFO', 'evicted # idle sessions'],
  ['WARN', 'ignoring unknown header x-legacy-#'],
];
const REQUEST_ATTRIBUTES: Record<string, Record<string, number>> = {
  'app.region': { 'us-east': 38, 'eu-central': 30, 'us-west': 17, 'ap-south': 15 },
  'app.client': { web: 45, 'rest-sdk': 22, ios: 18, android: 15 },
  'app.plan': { starter: 50, growth: 33, enterprise: 12, reseller: 5 },
  'app.tenant': Object.fromEntries(
    [
      'birchwood',
      'kestrel',
      'lumen',
      'marlow',
      'nimbus',
      'orchard',
      'pinetop',
      'quarry',
      'redfern',
      'saltbox',
      'tern',
      'umber',
    ].map((name, rank) => [name, 1 / (rank + 2)]),
  ),
  'feature_flag.address_form': { classic: 70, compact: 30 },
};
const NAME_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

export class Simulation {
  readonly pods: Pod[] = [];
  readonly spans: Span[] = [];
  readonly logs: Log[] = [];
  readonly requests: Request[] = [];
  readonly plan: Plan;
  readonly random: Random;

  constructor(plan: Plan, random: Random, requests: number) {
    this.plan = plan;
    this.random = random;
    this.#deploy();
    this.#sendTraffic(requests);
    this.#runBackground();
  }

  #deploy(): void {
    const { random, plan } = this;
    const hashes = new Map<string, string>();
    const start = (service: string, slot: number, version: string, sdk: string, from: number): Pod => {
      const hash = hashes.get(service + version) ?? random.text(10, NAME_ALPHABET);
      hashes.set(service + version, hash);
      const name = `${service}-${hash}-${random.text(5, NAME_ALPHABET)}`;
      const resource = {
        'service.name': service,
        'service.version': version,
        'k8s.namespace.name': 'parcels',
        'k8s.deployment.name': service,
        'k8s.pod.name': name,
        'k8s.node.name': `worker-${1 + random.below(6)}`,
        'telemetry.sdk.version': sdk,
      };
      const pod = {
        service,
        slot,
        name,
        from,
        to: plan.dead?.service === service ? plan.dead.from : Infinity,
        resource,
      };
      this.pods.push(pod);
      return pod;
    };
    const replace = (old: Pod, version: string, sdk: string, at: number, verb: string): Pod => {
      const pod = start(old.service, old.slot, version, sdk, at);
      old.to = at;
      this.#log(
        pod,
        at,
        'INFO',
        `${verb} ${pod.service} to ${version}: pod ${pod.name} replaces ${old.name}`,
      );
      return pod;
    };
    for (const [index, [service, replicas]] of Object.entries(REPLICAS).entries()) {
      const version = `2.${index + 3}.0`;
      const rollout = plan.rollouts?.find((each) => each.service === service);
      let delay = 0;
      for (let slot = 0; slot < replicas; slot++) {
        const sdk = service === 'tracking' && slot < 2 ? '1.24.1' : '1.28.0';
        const old = start(service, slot, version, sdk, -Infinity);
        if (!rollout || rollout.slots?.includes(slot) === false) continue;
        const pod = replace(old, rollout.version, '1.30.2', rollout.at + delay, 'rolling out');
        if (rollout.rollbackAt) replace(pod, version, sdk, rollout.rollbackAt + delay, 'rolling back');
        delay += 15_000;
      }
    }
  }

  #sendTraffic(count: number): void {
    const { load, traffic, surge } = this.plan;
    const usual = Object.fromEntries(Object.entries(ENTRIES).map(([name, [weight]]) => [name, weight]));
    const changed = { ...usual, ...traffic?.weights };
    const total = (weights: Record<string, number>) =>
      Object.values(weights).reduce((sum, each) => sum + each);
    for (let i = 0; i < count; i++) {
      let time = this.random.next() * HOUR;
      while (load && !this.random.chance(load(time))) time = this.random.next() * HOUR;
      const weights = traffic && time >= traffic.from ? changed : usual;
      // The other operations keep their rate when one is added or stops.
      for (let due = total(weights) / total(usual); this.random.chance(due); due--) {
        const entry = this.random.weighted(weights);
        const tenant = this.#request(entry, time).attributes['app.tenant'];
        if (entry !== surge?.entry || tenant !== surge.tenant || time < surge.from) continue;
        for (const at of this.random.random(surge.factor - 1, surge.from, HOUR))
          this.#request(entry, at, { 'app.tenant': tenant });
      }
    }
  }

  #runBackground(): void {
    const { random } = this;
    const logAt = (
      time: number,
      level: Log['level'],
      body: string,
      service = random.pick(Object.keys(REPLICAS)),
    ) => {
      const pod = this.#podOf(service, time);
      if (pod) this.#log(pod, time, level, body);
    };
    for (const time of random.random(900, 0, HOUR)) logAt(time, ...random.pick(CHATTER));
    for (const body of ONE_OFF_ERRORS) logAt(random.next() * HOUR, 'ERROR', body);
    for (const { service, at, body } of this.plan.events ?? []) logAt(at, 'INFO', body, service);
    for (let time = random.next() * 9 * MINUTE; time < HOUR - MINUTE; time += 10 * MINUTE) {
      const pod = this.#podOf('accounts', time);
      if (!pod) continue;
      const job = this.#open(pod, undefined, 'reconcile-invoices', 'internal', time, {});
      this.#log(pod, time, 'INFO', 'invoice reconciliation started', job);
      for (let page = 0; page < 25; page++) this.#query('UPDATE invoices', job, {}, 300);
      this.#log(pod, job.end, 'INFO', 'invoice reconciliation finished: # rows', job);
    }
  }

  #request(entry: string, time: number, fixed: Attributes = {}): Request {
    const { random } = this;
    const [method = '', route = ''] = entry.split(' ');
    const attributes = {
      ...Object.fromEntries(
        Object.entries(REQUEST_ATTRIBUTES).map(([key, weights]) => [key, random.weighted(weights)]),
      ),
      'user.id': `u${10_000 + Math.floor(4000 * random.next() ** 2)}`,
      'app.parcel_count': 1 + Math.floor(-2 * Math.log(1 - random.next())),
      'http.request.size': Math.round(700 * Math.exp(0.7 * random.normal())),
      ...fixed,
    };
    const pod = this.#podOf('gateway', time);
    if (!pod) throw new Error('The gateway has no pod. Choose another service as the dead one.');
    const path = route.replace('{id}', random.text(9, '0123456789'));
    const root = this.#open(pod, undefined, entry, 'server', time, {
      'http.request.method': method,
      'http.route': route,
      'url.path': path,
      ...attributes,
    });
    const request = { root, attributes };
    const [, ...calls] = ENTRIES[entry] ?? [];
    const status = this.#serve(root, 2, calls, request);
    root.attributes['http.response.status_code'] = status;
    if (status >= 500)
      this.#log(pod, root.end, 'ERROR', `${method} ${path} failed with status ${status}`, root);
    this.requests.push(request);
    return request;
  }

  /** Does the work of a server span and returns its HTTP status. */
  #serve(span: Span, ms: number, calls: string[], request: Request): number {
    const error = this.#work(span, ms, request.attributes);
    if (error) return this.#fail(span, error);
    for (const name of calls) {
      const status =
        name in OPERATIONS ? this.#call(name, span, request) : this.#query(name, span, request.attributes);
      span.end += this.random.latency(0.2);
      if (status === 200 || OPTIONAL.includes(name)) continue;
      if (status >= 500) mark(span, 'UpstreamError', `${name} failed`);
      return status;
    }
    if (span.name === 'CreateShipment') this.#log(span.pod, span.end, 'INFO', 'created shipment #', span);
    return 200;
  }

  #call(name: string, parent: Span, request: Request): number {
    const [service = '', ms = 0, ...calls] = OPERATIONS[name] ?? [];
    const rpc = { 'rpc.system': 'grpc', 'rpc.method': name };
    const client = this.#open(parent.pod, parent, name, 'client', parent.end, {
      ...rpc,
      'server.address': service,
    });
    client.end += this.random.latency(0.5);
    const pod = this.#podOf(service, client.end);
    let status: number;
    if (pod) {
      const server = this.#open(pod, client, name, 'server', client.end, { ...rpc });
      if (service === 'shipments') server.attributes['app.tenant'] = request.attributes['app.tenant'] ?? '';
      if (parent === request.root) request.upstream = pod.name;
      status = this.#serve(server, ms, calls, request);
      server.attributes['rpc.grpc.status_code'] = GRPC_CODES[status] ?? 2;
      client.end = server.end + this.random.latency(0.5);
      const deadline = DEADLINES[name] ?? 10_000;
      if (client.end - client.start > deadline) {
        client.end = client.start + deadline + this.random.next();
        const error = failure(
          'DeadlineExceeded',
          `deadline exceeded after ${deadline} ms`,
          `gave up waiting for ${service}: deadline exceeded`,
        );
        status = this.#fail(client, { ...error, status: 504 });
      } else if (status >= 500) mark(client, 'RpcError', `${service} returned an error`);
    } else {
      const error = failure(
        'ECONNREFUSED',
        `connect ECONNREFUSED ${service}:8443`,
        `cannot reach ${service}: connection refused`,
      );
      status = this.#fail(client, { ...error, status: 503 });
    }
    client.attributes['rpc.grpc.status_code'] = GRPC_CODES[status] ?? 2;
    parent.end = client.end;
    return status;
  }

  #query(name: string, parent: Span, attributes: Attributes, ms = 6): number {
    const isCache = name === 'HGET';
    const span = this.#open(parent.pod, parent, name, 'client', parent.end, {
      'db.system': isCache ? 'redis' : 'postgresql',
      'server.address': isCache ? 'cache' : 'parcels-db',
    });
    const error = this.#work(span, isCache ? 0.8 : ms, attributes);
    parent.end = span.end;
    if (error) return this.#fail(span, error);
    if (!isCache) span.attributes['db.response.returned_rows'] = 1 + this.random.below(40);
    return 200;
  }

  /** Spends the own time of a span, and returns its failure if it has one. */
  #work(span: Span, ms: number, attributes: Attributes): Failure | undefined {
    const { pod, start } = span;
    const problems = (this.plan.problems ?? []).filter(
      ({
        service = pod.service,
        operation = span.name,
        slot = pod.slot,
        from = 0,
        to = Infinity,
        where = {},
        share = 1,
      }) =>
        operation === span.name &&
        service === pod.service &&
        slot === pod.slot &&
        start >= from &&
        start < to &&
        Object.entries(where).every(([key, values]) =>
          values.includes(String(attributes[key] ?? pod.resource[key])),
        ) &&
        this.random.chance(share),
    );
    span.end += this.random.latency(
      problems.reduce((sum, { factor = 1, addMs = 0 }) => sum * factor + addMs, ms),
    );
    return problems.find((problem) => problem.error)?.error;
  }

  #fail(span: Span, { type, wordings, status = 500 }: Failure): number {
    if (status >= 500) mark(span, type, this.#fill(wordings[0] ?? type));
    const level = status >= 500 ? 'ERROR' : 'WARN';
    this.#log(
      span.pod,
      span.end,
      level,
      this.random.pick(wordings),
      this.random.chance(0.7) ? span : undefined,
    );
    return status;
  }

  #open(
    pod: Pod,
    parent: Span | undefined,
    name: string,
    kind: Span['kind'],
    start: number,
    attributes: Attributes,
  ): Span {
    const ids = { traceId: parent?.traceId ?? this.random.text(32), spanId: this.random.text(16) };
    const span = { pod, ...ids, parentSpanId: parent?.spanId, name, kind, start, end: start, attributes };
    this.spans.push(span);
    return span;
  }

  #podOf(service: string, time: number): Pod | undefined {
    return this.random.pick(
      this.pods.filter((pod) => pod.service === service && pod.from <= time && time < pod.to),
    );
  }

  #log(pod: Pod, time: number, level: Log['level'], body: string, span?: Span): void {
    this.logs.push({ pod, time, level, body: this.#fill(body), ...(span && { span }) });
  }

  #fill(wording: string): string {
    return wording.replaceAll('#', () => String(100 + this.random.below(9900)));
  }
}

function mark(span: Span, type: string, message: string): void {
  span.error = message;
  span.attributes['error.type'] = type;
}
