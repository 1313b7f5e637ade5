import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** How the lives of a node end whose log begins amid one, and holds a goodbye at 30 s and a banner at 40 s. */
function endingsWith(...work: string[]): string[] {
  const log = service('kv1')(
    '30 info "received SIGTERM, shutting down"',
    '40 info "service starting"',
    ...work,
  );
  return [...modelOf({ 'kv1.log': log }).lives.values()].flat().map(({ ending }) => ending);
}

const works = (from: number, to: number): string => every(0.1, from, to, 'info "key stored"');

describe('a banner after a goodbye', () => {
  it('is a new start where the log pauses between them', () => {
    const settings = every(0.1, 39, 40, 'info "option read"');
    expect(endingsWith(works(0, 30), settings, works(41, 90))).toEqual(['orderly', 'running']);
  });

  it('is a new start where the process then says that it is ready', () => {
    expect(endingsWith(works(0, 90), '40.2 info "listening"')).toEqual(['orderly', 'running']);
  });

  it('is none where the node works on all the while', () => {
    expect(endingsWith(works(0, 90))).toEqual(['running']);
  });
});

describe('a few words of a start, a second after a goodbye, in a log that begins amid a life', () => {
  const livesAfter = (...goodbyes: string[]): number | undefined => {
    const log = service('kv')(
      every(0.5, 0, 50, 'info "key written" "n":#'),
      ...goodbyes.map((words, i) => `${50 + i / 100} info "${words}"`),
      '51.15 info "initial configuration"\n51.2 info "started state syncer"',
      every(0.5, 52, 90, 'info "key written" "n":#'),
    );
    return [...modelOf({ 'kv.log': log }).lives.values()][0]?.length;
  };

  it('are a new process where it was said in several ways', () =>
    expect(livesAfter('received SIGTERM, shutting down', 'shutting down server', 'shutdown complete')).toBe(
      2,
    ));
  it('are one where it was said in one', () => expect(livesAfter('shutting down server')).toBe(2));
  it('are not where it was that of a part', () =>
    expect(livesAfter('stopping the old state syncer')).toBe(1));
});

describe('a word of being ready, soon after a log begins', () => {
  const firstStartOf = (...lines: string[]): string | undefined =>
    [
      ...modelOf({
        'kv.log': service('kv')(...lines, every(1, 10, 60, 'info "key written" "n":#')),
      }).lives.values(),
    ][0]?.[0]?.startBy?.signal;
  const ready = '9 info "ready to serve client requests"';

  it('shows that the log begins with a start', () =>
    expect(firstStartOf('0 info "keys read"', ready)).toBe('process-ready'));
  it('does not where it is of the next process', () =>
    expect(
      firstStartOf(
        '0 info "keys read"',
        '0.5 error "the member has been permanently removed from the cluster"',
        '8.5 info "starting an etcd server"',
        ready,
      ),
    ).toBeUndefined());
});
