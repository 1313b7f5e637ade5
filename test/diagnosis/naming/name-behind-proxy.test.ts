import { describe, expect, it } from 'vitest';
import { observationsOf } from '../../../src/diagnosis/case.ts';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const idle = (name: string): string => service(name)(every(10, 0, 120, 'info "tidied"'));
const done = (fromS: number, toS: number): string =>
  every(1, fromS, toS, 'info "basket # stored via proxy1"');

/** Of whom a client's failed calls from the 50th to the 80th second are taken to speak. */
function spokenOf(work: string, monitor = ''): string[] {
  const { input } = modelOf({
    'shop.log': service('shop')(work, every(3, 50.5, 80, 'error "basket via proxy1: connection timed out"')),
    'monitor.log': service('monitor')('0 info "watching"', monitor),
    'proxy1.log': idle('proxy1'),
    'store1.log': idle('store1'),
    'store2.log': idle('store2'),
  });
  const said = observationsOf(input, ['connection-timeout']).filter(
    ({ observer }) => observer.name === 'shop',
  );
  return [...new Set(said.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
}

const names = (store: string): string =>
  every(5, 51, 82, `error "check proxy1: ${store} connection timed out"`);

describe('calls through a proxy that fail', () => {
  it('are not its fault while others through it go well', () => {
    expect(spokenOf(done(0, 120))).toEqual([]);
  });
  it('are that of the server which is named beside it then', () => {
    expect(spokenOf(done(0, 120), names('store2'))).toEqual(['store2']);
  });
  it('are not laid at one of two that are named', () => {
    expect(spokenOf(done(0, 120), `${names('store1')}\n${names('store2')}`)).toEqual([]);
  });
  it('are its fault where none goes well meanwhile', () => {
    expect(spokenOf(`${done(0, 50)}\n${done(81, 120)}`)).toEqual(['proxy1']);
  });
});

describe('connections that a proxy closes', () => {
  function closedBy(proxy: string, complaint = 'connection reset by peer'): string[] {
    const { input } = modelOf({
      'shop.log': service('shop')(every(3, 50.5, 80, `error "basket via proxy1: ${complaint}"`)),
      'proxy1.log': service('proxy1')('0 info "tidied"', proxy),
      'store1.log': idle('store1'),
    });
    const said = input.observations.filter(
      ({ observer, tone }) => observer.name === 'shop' && tone === 'bad',
    );
    return [...new Set(said.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
  }
  const DOWN = 'warn "Server stores/store1 is DOWN"';

  it('are not its fault while it misses a server', () => expect(closedBy(`49 ${DOWN}`)).toEqual([]));
  it('are its fault where that server has long been back', () =>
    expect(closedBy(`20 ${DOWN}\n25 info "Server stores/store1 is UP"`)).toEqual(['proxy1']));
  it('are its fault where it refuses', () =>
    expect(closedBy(`49 ${DOWN}`, 'connection refused')).toEqual(['proxy1']));
});
