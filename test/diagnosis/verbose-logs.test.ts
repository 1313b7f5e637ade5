// What healthy software writes once its logs are turned up; written for the tests.
import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, modelOf, nodeNamed } from './diagnose-logs.ts';
import { atSecond, every, service } from './write-log.ts';

const kv = service('kv');
const starts = (s: number): string => `${s} info "service starting"\n${s + 0.3} info "listening"`;
const works = (from: number, to: number): string => every(2, from, to, 'info "segment flushed" "n":#');
const quiet = kv(starts(0), works(1, 120));

describe('a record that quotes settings', () => {
  const signalsOf = (line: string): string[] =>
    caseOf({ 'kv1.log': `${quiet}{"time":"2026-11-20T10:02:01Z",${line}}\n` })
      .observations.filter(({ tone }) => tone === 'bad')
      .map(({ signal }) => signal);

  it('states nothing by their names', () =>
    expect(signalsOf('"level":"debug","msg":"set","config":{"detect_deadlocks":""}')).toEqual([]));

  it('states what its message says after them', () =>
    expect(signalsOf('"level":"info","config":{"port":1},"msg":"deadlock detected"')).toContain('deadlock'));
});

describe('a record that passes on a suspicion', () => {
  const missedBy = (words: string): string[] =>
    caseOf({
      'kv1.log': kv(starts(0), works(1, 120), `50 info "${words}"`),
      'kv2.log': quiet,
      'kv3.log': quiet,
    })
      .observations.filter(({ signal }) => signal === 'peer-unreachable')
      .flatMap(({ subjects }) => subjects.map(({ name }) => name));

  it('is not of the one who reported it', () =>
    expect(missedBy('Node kv2 reported node kv3 is not responding')).toEqual(['kv3']));

  it('is of a node that reports trouble of its own', () =>
    expect(missedBy('not reachable, as reported by kv2')).toEqual(['kv2']));

  it('is of both where both are missed', () =>
    expect(missedBy('Node kv2 and node kv3 are not reachable')).toEqual(['kv2', 'kv3']));
});

describe('a part that fails to start', () => {
  const endingWith = (...lines: string[]): string | undefined => {
    const model = modelOf({ 'kv1.log': kv('0 info "service starting"', ...lines), 'kv2.log': quiet });
    return model.lives.get(nodeNamed(model.input, 'kv1'))?.at(-1)?.ending;
  };
  const FAILS = '1 error "failed to start the exporter"';

  it('ends no process that gets ready after it', () =>
    expect(endingWith(FAILS, '2 info "listening"')).toBe('running'));
  it('ends one that does not', () => expect(endingWith(FAILS)).toBe('failed-start'));
});

describe('a member that is refused in the moment in which it joins', () => {
  const refusalsWith = (earlier: string): number => {
    const leader = kv(starts(0), works(1, 120), earlier, '50 error "dial kv2: connection refused"');
    const joiner = kv(starts(0), works(1, 120), '50.1 info "successfully joined the cluster"');
    return modelOf({ 'kv1.log': leader, 'kv2.log': joiner }).input.observations.filter(
      ({ signal, timeMs }) => signal === 'connection-refused' && timeMs === atSecond(50),
    ).length;
  };

  it('is forgiven the first time', () => expect(refusalsWith('')).toBe(0));
  it('is not where it had been missed', () =>
    expect(refusalsWith('30 error "dial kv2: connection refused"')).toBe(1));
});

describe('a banner without a time', () => {
  it('belongs to the start after it, not to the last record before it', () => {
    const BANNER = '==> Vault server started! Log data will stream in below:\n';
    const life = (s: number): string => BANNER + kv(`${s} info "proxy environment"`, works(s + 1, s + 30));
    const model = modelOf({ 'kv1.log': life(0) + life(80), 'kv2.log': quiet });
    const lives = model.lives.get(nodeNamed(model.input, 'kv1')) ?? [];
    expect(lives.map(({ startMs }) => startMs)).toEqual([atSecond(0), atSecond(80)]);
  });
});

describe('durations without a unit', () => {
  const summaryWith = (usual: number, slow: number): string | undefined => {
    const took = (from: number, to: number, value: number): string =>
      every(0.2, from, to, (n) => `info "request complete" "duration":${value + (n % 7)}`);
    const findings = diagnoseLogs({
      'api.log': kv(took(1, 60, usual), took(60, 90, slow), took(90, 120, usual)),
    });
    return findings.find(({ pattern }) => pattern === 'latency-spike')?.summary;
  };

  it('are milliseconds where they can be', () => expect(summaryWith(20, 2_000)).toContain('to 2.0 s'));
  it('are nanoseconds where they would outlast the logs', () =>
    expect(summaryWith(20e6, 2_000e6)).toContain('to 2.0 s'));
});

describe('a single line that names a fault', () => {
  const severityAt = (level: string): string | undefined =>
    diagnoseLogs({ 'kv1.log': kv(starts(0), works(1, 120), `50 ${level} "no space left on device"`) })[0]
      ?.severity;

  it('is no alarm where it is written for debugging', () => expect(severityAt('debug')).toBe('low'));
  it('is one where it is an error', () => expect(severityAt('error')).toBe('critical'));
});

describe('two members that lose each other', () => {
  const isAlarm = (words: string, laterS: number): boolean =>
    diagnoseLogs({
      'kv1.log': kv(
        starts(0),
        works(1, 120),
        `50.2 error "kv2: ${words}"\n${50.2 + laterS} error "kv3: ${words}"`,
      ),
      'kv2.log': kv(starts(0), works(1, 120), `${50.2 + laterS} error "kv1: ${words}"`),
      'kv3.log': kv(starts(0), works(1, 120), `50.2 error "kv1: ${words}"`),
    }).some(({ role }) => role === 'root-cause');

  it('are not cut off where all connections end at one blow', () =>
    expect(isAlarm('peer is unreachable', 0)).toBe(false));
  it('are where they give each other up one by one', () =>
    expect(isAlarm('peer is unreachable', 2)).toBe(true));
});
