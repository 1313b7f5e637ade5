import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j, rabbitmq, service } from './write-log.ts';

// What a fault leaves in the logs of others, and passed for a fault of its own. The cases are written for this test.

const patternsOf = (logs: Logs): string[] => diagnoseLogs(logs).map(({ pattern }) => pattern);
const isThen = (n: number): boolean => n > 200 && n <= 320;

describe('updates that start from the same value', () => {
  const withStatus = (status: number): Logs => ({
    'stock.log': service('stock')(
      every(0.5, 0, 240, (n) => {
        const before = 5_000 - (n <= 200 ? n : isThen(n) ? 201 : n - 120);
        return `info "adjusted" "sku":"A-1","previous":${before},"on_hand":${before - 1}`;
      }),
      every(
        0.5,
        0.1,
        240,
        (n) => `info "served" "method":"POST","path":"/moves","status":${isThen(n) ? status : 200}`,
      ),
    ),
  });

  it('overwrite each other where they succeed', () =>
    expect(patternsOf(withStatus(200))).toContain('lost-update'));
  it('were rolled back where they fail', () =>
    expect(patternsOf(withStatus(500))).not.toContain('lost-update'));
});

describe('one key in most records of a worker that is slow', () => {
  const withErrors = (stepS: number): Logs => ({
    'indexer.log': service('indexer')(
      every(
        0.5,
        0,
        240,
        (n) =>
          `info "indexing" "partition":"p-${isThen(n) ? 4 : (n * 7) % 11}","durationMs":${isThen(n) ? 700 : 9}`,
      ),
      every(stepS, 100.1, 160, 'error "write failed: No space left on device"'),
    ),
  });

  it('is a hot spot where its work succeeds', () => expect(patternsOf(withErrors(20))).toContain('hot-spot'));
  it('is the same work again where it fails each time', () =>
    expect(patternsOf(withErrors(0.5))).not.toContain('hot-spot'));
});

describe('services that fall silent together while the one before them has only errors', () => {
  const works = [every(0.5, 0, 50, 'INFO parcel # packed'), every(0.5, 80, 130, 'INFO parcel # packed')].join(
    '\n',
  );
  const withError = (error: string): Logs => ({
    ...Object.fromEntries(['packer', 'seller', 'mover'].map((name) => [`${name}.log`, log4j(works)])),
    'desk.log': log4j(works, every(1, 52, 79, `ERROR ${error}`)),
  });

  it('wait for something that they share', () =>
    expect(patternsOf(withError('no number for the order'))).toContain('process-pause'));
  it('get no work where its code throws', () =>
    expect(
      patternsOf(withError("TypeError: Cannot read properties of undefined (reading 'id')")),
    ).not.toContain('process-pause'));
});

describe('long requests at one service while another writes nothing', () => {
  const firstWith = (atOnce: number): string | undefined =>
    diagnoseLogs({
      'rooms.log': log4j(
        every(0.5, 0, 100, 'INFO room # held'),
        every(0.01, 160, 160 + atOnce / 100, 'INFO room # held'),
        every(0.5, 162, 260, 'INFO room # held'),
      ),
      'desk.log': service('desk')(
        every(
          0.5,
          0,
          260,
          (n) => `info "trip planned" "durationMs":${n > 260 && n <= 330 ? 25_000 : 400 + (n % 7)}`,
        ),
      ),
    })[0]?.culprits.join();

  it('have waited for it where it then works off a pile', () => expect(firstWith(100)).toBe('rooms'));
  it('are their own where it goes on as before', () => expect(firstWith(1)).toBe('desk'));
});

describe("a client's word that memory is low", () => {
  const culpritsWith = (clearedS: number): string[] =>
    diagnoseLogs({
      'mq2.log': rabbitmq(
        '0 info Starting RabbitMQ 3.10.8 on Erlang 25.2.3',
        every(5, 1, 300, 'info accepting AMQP connection'),
      ),
      'mq1.log': rabbitmq(
        '0 info Starting RabbitMQ 3.10.8 on Erlang 25.2.3',
        every(5, 1, 300, 'info accepting AMQP connection'),
        '100 warning memory resource limit alarm set on node rabbit@mq1.',
        `${clearedS} warning memory resource limit alarm cleared on node rabbit@mq1`,
      ),
      'shop.log': log4j(
        every(1, 0, 300, 'INFO order # taken'),
        every(10, 180, 220, "WARN Received Connection.Blocked(['reason=low on memory']) from broker"),
      ),
    }).flatMap(({ culprits }) => culprits);

  it("is its broker's as long as that one's alarm stands", () => expect(culpritsWith(230)).toEqual(['mq1']));
  it('is told by itself long after that', () => expect(culpritsWith(110)).toContain('shop'));
});

describe('words that name another node', () => {
  const signalsOf = (line: string): string[] =>
    caseOf({ 'a.log': log4j(every(1, 0, 60, 'INFO page # shown'), `30 ${line}`) }).observations.map(
      ({ signal }) => signal,
    );

  it.each([
    [
      "WARN Node 'payments' disconnected unexpectedly.",
      'connection-reset',
      'ERROR Server disconnected unexpectedly',
    ],
    [
      'WARN Could not auto-cluster with node rabbit@mq2: {error,tables_not_present}',
      'peer-unreachable',
      'WARN Could not auto-cluster with node rabbit@mq2: {badrpc,nodedown}',
    ],
    ['INFO HTTP GET /a responded 503 in 3.1 ms', 'upstream-failed', 'ERROR stock responded 503'],
  ])('in %s are no %s', (line, signal, other) => {
    expect(signalsOf(line)).not.toContain(signal);
    expect(signalsOf(other)).toContain(signal);
  });
});
