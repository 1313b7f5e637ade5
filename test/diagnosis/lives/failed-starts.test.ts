import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { atSecond, every, service } from '../write-log.ts';

/** Lines of glog: `F1120 10:00:50.000000 disk.go:17] ...`, given as seconds and `F disk.go:17] ...`. */
const glog = (...blocks: string[]): string =>
  blocks
    .flatMap((block) => block.split('\n'))
    .map((line) => {
      const [, second = '', level = '', text = ''] = /^([\d.]+) (\w) (.*)$/.exec(line) ?? [];
      const iso = new Date(atSecond(Number(second))).toISOString();
      return `${level}${iso.slice(5, 7)}${iso.slice(8, 10)} ${iso.slice(11, 23)}000 7 ${text}`;
    })
    .join('\n');

const work = every(1, 1, 50, 'info "order taken" "n":#');
const WORK = every(1, 1, 50, 'I store.go:31] kept a piece');
const failing = (level: string): string =>
  glog(WORK, every(4, 54, 74, `${level} disk.go:17] cannot stat the folder of pieces`));

describe('a process that is started in vain', () => {
  it('is in a crash loop where each start writes one fatal record, which glog does not outlive', () => {
    expect(diagnoseLogs({ 'store.log': failing('F') })[0]?.pattern).toBe('crash-loop');
  });
  it('is in none where the same is an error that it goes on after', () => {
    expect(diagnoseLogs({ 'store.log': failing('E') }).map(({ pattern }) => pattern)).not.toContain(
      'crash-loop',
    );
  });
  it('is in a crash loop where each start says the same of its settings, and that it cannot start', () => {
    const start = (s: number): string =>
      `${s} error "line 139 of the settings cannot be read"\n${s + 0.1} error "cannot start the server"`;
    const shop = service('shop')('0 info "server starting"', work, ...[54, 60, 66, 72].map(start));
    expect(diagnoseLogs({ 'shop.log': shop })[0]?.pattern).toBe('crash-loop');
  });
  it('is in a crash loop where the same refusal is all that stands before the start that works', () => {
    const refusals = every(5, 54, 80, 'error "Error loading config: no such field"');
    const back = '86 info "no retention was set"\n86.01 info "server starting"';
    const shop = service('shop')(
      '0 info "server starting"',
      work,
      refusals,
      back,
      every(1, 87, 99, 'info "order taken" "n":#'),
    );
    expect(diagnoseLogs({ 'shop.log': shop })[0]?.pattern).toBe('crash-loop');
  });
  it('is in none where one that runs cannot start something else, and tries again', () => {
    const tries = every(4, 54, 74, 'warn "could not start the bridge to depot-2:61616"');
    const shop = service('shop')('0 info "server starting"', work, tries);
    expect(diagnoseLogs({ 'shop.log': shop }).map(({ pattern }) => pattern)).not.toContain('crash-loop');
  });
  it.each([
    ['is in a crash loop that lasts', 'error "cannot start the server"', true],
    ['is in a crash loop that lasts', 'fatal "no such key: routerid"', true],
    ['is in none', 'critical "no such key: routerid"', false],
    ['is in none', 'error "no such key: routerid"', false],
  ])('%s where its log ends in %s time and again', (_, words, isLoop) => {
    const shop = service('shop')('0 info "server starting"', work, every(4, 54, 74, words));
    const loops = diagnoseLogs({ 'shop.log': shop }).filter(({ pattern }) => pattern === 'crash-loop');
    expect(loops.map(({ end }) => end ?? 'lasts')).toEqual(isLoop ? ['lasts'] : []);
  });
  it('is in a crash loop where its runtime says each time that it ends while it starts', () => {
    const end = 'ERROR! the settings are no good\nRuntime terminating during boot ({badarg,[]})\n';
    const shop = `${service('shop')('0 info "server starting"', work)}\n${end.repeat(4)}`;
    expect(diagnoseLogs({ 'shop.log': shop })[0]?.pattern).toBe('crash-loop');
  });
});
