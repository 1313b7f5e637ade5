// What the generated logs say: routine messages of a fictional storage service, and one fault.

export const CULPRIT = 'node-3';
export const SERVICES = ['gateway', 'orders', 'storage', 'scheduler'];
const TEMPLATES = 1000;

const words = (text) => text.split(/\s+/);
const VERBS =
  words(`Applied Loaded Flushed Compacted Scheduled Queued Indexed Merged Published Consumed Validated
  Archived Cached Fetched Stored Encoded Decoded Routed Accepted Acknowledged Renewed Scanned Updated Created
  Inspected Reserved Released Copied Sealed Sorted`);
const ADJECTIVES =
  words(`incoming outgoing local remote cold warm daily hourly signed compressed staged shared
  private regional nested sparse partial final default custom`);
const NOUNS =
  words(`segment batch manifest invoice order cart profile shipment token catalog bucket page ledger
  receipt report thumbnail coupon policy schema cursor digest bundle ticket quote payment review upload message
  record chunk`);
const MODULES = words(
  'api cache codec compactor dispatcher exporter indexer journal planner router store worker',
);

const duration = (random) => Math.ceil(-20 * Math.log(1 - random.fraction()));
const uuid = (random) => [8, 4, 4, 4, 12].map(random.hex).join('-');
const address = (random) => `172.16.${random.below(16)}.${1 + random.below(250)}`;

const IDS = [(random) => random.below(1e6), (random) => random.hex(12), uuid];
const DETAILS = [
  (random) => `in ${duration(random)} ms`,
  (random) => `(took ${(duration(random) / 1000).toFixed(3)}s)`,
  (random) => `for client ${address(random)}:${1024 + random.below(60_000)}`,
  (random) => `with ${random.below(900)} entries and ${random.below(1e6)} bytes`,
  (random) => `at /var/lib/shop/${random.hex(2)}/${random.hex(8)}.dat`,
  (random) => `of tenant t-${random.below(400)}`,
  (random) => `size=${random.below(1e5)} items=${random.below(64)}`,
  (random) => `on behalf of session 0x${random.hex(16)}`,
];

/** Warnings and errors that a healthy system logs all the time, by their rank in frequency. */
const NOISE = new Map([
  [20, { level: 'warn', text: (random) => `Client ${address(random)} uses a deprecated API version` }],
  [45, { level: 'warn', text: (random) => `Coupon ${random.hex(8)} does not apply to this cart` }],
  [90, { level: 'error', text: (random) => `Could not validate order ${random.below(1e6)}`, stack: true }],
  [150, { level: 'error', text: (random) => `Could not render receipt ${uuid(random)}`, stack: true }],
]);
const ACCESS_RANK = 1;

/** Returns a function that draws a routine message. Frequencies follow Zipf's law. */
export function routineMessages(random) {
  const templates = Array.from({ length: TEMPLATES }, (_, rank) => createTemplate(random, rank));
  return () => templates[Math.floor((TEMPLATES + 1) ** random.fraction()) - 1]();
}

function createTemplate(random, rank) {
  const opening = [VERBS, ADJECTIVES, NOUNS].map(random.pick).join(' ');
  const parts = [IDS, DETAILS, DETAILS].slice(0, 2 + random.below(2)).map(random.pick);
  const routine = {
    level: random.below(4) === 0 ? 'debug' : 'info',
    text: () => `${opening} ${parts.map((part) => part(random)).join(' ')}`,
  };
  const { level, text, stack } = NOISE.get(rank) ?? routine;
  const service = stack ? 'orders' : SERVICES[rank % SERVICES.length];
  const module = random.pick(MODULES);
  if (rank === ACCESS_RANK) return () => accessMessage(random);
  return () => ({ level, service, module, text: text(random), stack: stack && stackTrace(random) });
}

function accessMessage(random) {
  const request = {
    client: address(random),
    method: random.pick(['GET', 'GET', 'GET', 'POST']),
    path: `/api/v1/${random.pick(NOUNS)}s/${random.below(1e5)}`,
    status: random.below(50) === 0 ? 404 : 200,
    bytes: random.below(20_000),
    duration_ms: duration(random),
  };
  return { level: 'info', service: 'gateway', module: 'api', text: 'request completed', request };
}

function stackTrace(random) {
  const frames = MODULES.slice(0, 6 + random.below(6)).map(
    (module, i) => `\tat com.example.${module}.Handler.run(Handler.java:${40 + 17 * i})`,
  );
  return [`java.lang.IllegalArgumentException: unknown product ${random.below(1e4)}`, ...frames].join('\n');
}

/** A message of the fault: the culprit's disk is full, so it refuses the writes of the other nodes. */
export function faultMessage(random, isCulprit) {
  const segment = random.below(1e6);
  const text = isCulprit
    ? `Failed to append to /var/lib/shop/wal/${segment}.log: no space left on device`
    : `Replication of segment ${segment} to ${CULPRIT} failed, will retry`;
  return { level: isCulprit ? 'error' : 'warn', service: 'storage', module: 'journal', text };
}
