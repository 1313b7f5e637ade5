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
