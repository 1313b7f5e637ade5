/** What happens in each scenario, and what a correct diagnosis says about it. */

import { failure, HOUR, MINUTE, type Plan, type Problem } from './simulator.ts';

export interface Truth {
  /** What a user would report. It does not name the cause. */
  symptom: string;
  healthy: boolean;
  kind?: 'errors' | 'latency' | 'traffic';
  /** Absent if the system is healthy or the problem fills the hour. */
  onsetMs?: number;
  endMs?: number;
  /** The origin. A database span belongs to the service that sends the query. */
  service?: string;
  operation?: string;
  /** The entry operation that is affected most. */
  entry?: string;
  /** The attributes that select the affected requests. */
  where?: Record<string, string[]>;
  /** Text in the data, any of which gives the cause away. */
  phrases: string[];
  /** A rollout that caused the problem. */
  version?: string;
  /** A metric that changed before the onset. */
  metric?: string;
  /** Text in the data about things that are new or loud, but not the cause. */
  unrelated?: string[];
}

/** Times in `truth` count from the start of the hour. `pods` selects the pods that the truth should name. */
export interface Scenario extends Plan {
  truth: Omit<Truth, 'healthy' | 'phrases'> & { phrases?: string[] };
  pods?: { slot: number } | { version: string };
}

/** Present in every scenario. */
export const STEADY_ERRORS: Problem[] = [
  {
    operation: 'GetStatus',
    share: 0.03,
    error: { ...failure('NotFound', 'no parcel with code #'), status: 404 },
  },
  {
    operation: 'Authorize',
    share: 0.008,
    error: { ...failure('Unauthenticated', 'API key # has expired'), status: 401 },
  },
  {
    operation: 'GetQuote',
    share: 0.008,
    error: failure('CarrierError', 'carrier returned an empty rate card', 'no rates for lane #'),
  },
  {
    operation: 'SendEmail',
    share: 0.025,
    error: failure('SmtpError', 'SMTP 451 try again later', 'mail # deferred by relay'),
  },
  {
    operation: 'INSERT shipments',
    share: 0.006,
    error: failure('40P01', 'deadlock detected', 'transaction # aborted: deadlock detected'),
  },
  {
    operation: 'HGET',
    share: 0.003,
    error: failure('ECONNRESET', 'read ECONNRESET', 'cache read failed, using the fallback'),
  },
];

const ALL_WELL = 'Is the shipments service healthy?';

/** A scenario around one problem, which also gives the place and time of the truth. */
function around(problem: Problem, truth: Scenario['truth'], rest: Omit<Scenario, 'truth'> = {}): Scenario {
  const { service, operation, where, from, error } = problem;
  return {
    ...rest,
    problems: [problem, ...(rest.problems ?? [])],
    truth: {
      kind: error ? 'errors' : 'latency',
      ...(service && { service }),
      ...(operation && { operation }),
      ...(where && { where }),
      ...(from && { onsetMs: from }),
      ...truth,
    },
  };
}

function partialRollout(onset: number, rollbackAt?: number): Scenario {
  const version = '2.5.0-rc1';
  const error = failure(
    'TypeError',
    'customs declaration is undefined',
    'cannot save shipment #: customs declaration is undefined',
    'missing customs declaration in draft #',
  );
  return around(
    {
      service: 'shipments',
      operation: 'CreateShipment',
      from: onset,
      where: { 'service.version': [version] },
      share: 0.5,
      error,
    },
    {
      symptom: 'Creating a shipment sometimes fails, and a retry usually works.',
      entry: 'POST /v1/shipments',
      phrases: ['customs declaration', version],
      version,
      unrelated: ['2.6.1'],
      ...(rollbackAt && { endMs: rollbackAt + 15_000 }),
    },
    {
      pods: { version },
      rollouts: [
        {
          service: 'shipments',
          version,
          at: onset - 3 * MINUTE,
          slots: [2, 6],
          ...(rollbackAt && { rollbackAt }),
        },
        { service: 'tracking', version: '2.6.1', at: onset - MINUTE },
      ],
    },
  );
}

/** Each scenario is a function of its onset, which varies with the seed. */
export const SCENARIOS = {
  healthy: () => ({ truth: { symptom: ALL_WELL } }),

  'healthy-novelties': (onset) => ({
    rollouts: [{ service: 'shipments', version: '2.4.1', at: onset - 12 * MINUTE }],
    traffic: { from: onset, weights: { 'GET /v1/emissions': 4 } },
    events: [
      {
        service: 'rates',
        at: onset + 9 * MINUTE,
        body: 'feature flag show_delivery_window changed from off to on',
      },
    ],
    truth: { symptom: ALL_WELL, unrelated: ['2.4.1', '/v1/emissions', 'show_delivery_window'] },
  }),

  'healthy-swell': () => ({
    load: (time) => 0.7 - 0.3 * Math.cos((Math.PI * time) / HOUR),
    problems: [
      { to: MINUTE / 2, factor: 2 },
      { to: MINUTE, factor: 3 },
    ],
    truth: { symptom: ALL_WELL },
  }),

  'deep-dependency': (from) =>
    around(
      {
        service: 'geocoder',
        operation: 'SELECT depots',
        from,
        share: 0.25,
        error: failure(
          'XX001',
          'invalid page in block # of relation depots',
          'depot lookup failed: invalid page in block #',
        ),
      },
      {
        symptom: 'Some customers cannot schedule pickups.',
        entry: 'POST /v1/pickups',
        phrases: ['invalid page', 'SELECT depots'],
        unrelated: ['scan feed', 'sender domain'],
      },
      {
        problems: [
          {
            operation: 'GetStatus',
            from,
            share: 0.25,
            error: failure('FeedError', 'scan feed signature mismatch', 'rejected scan feed batch #'),
          },
          {
            operation: 'SendEmail',
            from,
            share: 0.6,
            error: failure(
              'SmtpError',
              'SMTP 550 sender domain is blocked',
              'mail # bounced: sender domain is blocked',
            ),
          },
        ],
      },
    ),

  'two-attributes': (from) =>
    around(
      {
        service: 'accounts',
        operation: 'Authorize',
        from,
        where: { 'app.region': ['ap-south'], 'app.client': ['android'] },
        share: 0.6,
        error: failure(
          'KeyError',
          'no signing key matches the token',
          'token check failed: signing key # is unknown',
        ),
      },
      {
        symptom: 'A few customers get server errors on quotes and shipments.',
        entry: 'POST /v1/quotes',
        phrases: ['signing key'],
      },
    ),

  'slow-segment': (from) =>
    around(
      {
        service: 'tracking',
        operation: 'SELECT scan_events',
        from,
        where: { 'app.plan': ['reseller'] },
        addMs: 900,
      },
      {
        symptom: 'A few customers say that tracking a parcel is slow.',
        entry: 'GET /v1/track/{id}',
        phrases: ['reseller', 'scan_events'],
      },
    ),

  'partial-rollout': (onset) => partialRollout(onset),

  'partial-rollout-rollback': (onset) => partialRollout(onset, onset + 18 * MINUTE),

  'fault-before-deploy': (from) =>
    around(
      {
        service: 'rates',
        operation: 'GetQuote',
        from,
        share: 0.15,
        error: failure(
          'StaleDataError',
          'fuel surcharge table has expired',
          'cannot price lane #: no current fuel surcharge',
        ),
      },
      {
        symptom: 'Quotes are failing. Was it the deploy?',
        entry: 'POST /v1/quotes',
        phrases: ['fuel surcharge'],
        unrelated: ['2.5.1'],
      },
      { rollouts: [{ service: 'rates', version: '2.5.1', at: from + 6 * MINUTE }] },
    ),

  'slow-pod': (from) =>
    around(
      { service: 'accounts', slot: 1, from, factor: 25 },
      { symptom: 'The API is slow now and then.' },
      { pods: { slot: 1 } },
    ),

  'dead-service': (from) => ({
    dead: { service: 'geocoder', from },
    truth: {
      symptom: 'Quotes and pickups are failing.',
      kind: 'errors',
      onsetMs: from,
      service: 'geocoder',
      entry: 'POST /v1/quotes',
      phrases: ['ECONNREFUSED geocoder', 'cannot reach geocoder'],
    },
  }),

  'caller-timeout': (from) =>
    around(
      { service: 'labels', operation: 'RenderLabel', from, addMs: 1700 },
      {
        symptom: 'Creating a shipment is slow and often fails.',
        entry: 'POST /v1/shipments',
        phrases: ['RenderLabel', 'waiting for labels'],
      },
    ),

  'pool-saturation': (from) =>
    around(
      {
        service: 'rates',
        operation: 'SELECT tariffs',
        from,
        share: 0.25,
        addMs: 1000,
        error: failure(
          'PoolTimeout',
          'timed out acquiring a connection from the pool',
          'no free connection in the pool after # ms',
        ),
      },
      {
        symptom: 'Quotes are failing.',
        entry: 'POST /v1/quotes',
        phrases: ['from the pool', 'in the pool'],
        metric: 'db.client.connection.count',
      },
      { pool: { service: 'rates', from: from - 12 * MINUTE, fullAt: from - 3 * MINUTE } },
    ),

  'tenant-surge': (from) => ({
    surge: { from, entry: 'GET /v1/shipments', tenant: 'marlow', factor: 10 },
    truth: {
      symptom: 'The load on the shipments service went up.',
      kind: 'traffic',
      onsetMs: from,
      service: 'gateway',
      entry: 'GET /v1/shipments',
      where: { 'app.tenant': ['marlow'] },
      phrases: ['marlow'],
    },
  }),

  'entry-stops': (from) => ({
    traffic: { from, weights: { 'POST /v1/addresses/validate': 0 } },
    truth: {
      symptom: 'Usage is down, but no alert has fired.',
      kind: 'traffic',
      onsetMs: from,
      service: 'gateway',
      entry: 'POST /v1/addresses/validate',
      phrases: ['/v1/addresses/validate'],
    },
  }),

  'whole-hour-segment': () =>
    around(
      {
        service: 'shipments',
        operation: 'ListShipments',
        where: { 'app.tenant': ['lumen'] },
        share: 0.6,
        error: failure(
          'RangeError',
          'unsupported currency code XTS',
          'cannot format shipment #: unsupported currency',
        ),
      },
      {
        symptom: 'One customer cannot list shipments.',
        entry: 'GET /v1/shipments',
        phrases: ['unsupported currency'],
      },
    ),
} satisfies Record<string, (onset: number) => Scenario>;
