import { describe, expect, it } from 'vitest';
import type { Edge } from '../../../src/diagnosis/links/reachability.ts';
import { tellLoss } from '../../../src/diagnosis/links/tell-loss.ts';
import { caseOf, nodeNamed } from '../diagnose-logs.ts';
import { says } from '../observe.ts';
import { atSecond, every, service } from '../write-log.ts';

const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "entry applied" "index":#');

/** A loss from second 20 to 60; `links` are who lost whom (`n2>n1`), `ofFirst` is what n1 writes. */
function told(
  links: string,
  { cut = ['n1'], ofFirst = work(0, 90), ofSecond = '', ofOthers = work(0, 90) } = {},
) {
  const input = caseOf({
    'n1.log': service('n1')(ofFirst),
    'n2.log': service('n2')(ofOthers, ofSecond),
    'n3.log': service('n3')(ofOthers),
  });
  const edges = links.split(' ').map((link): Edge => {
    const [observer, subject] = [nodeNamed(input, link.slice(0, 2)), nodeNamed(input, link.slice(3))];
    return {
      observer,
      subject,
      timeMs: atSecond(20),
      seen: says(20, observer, 'peer-unreachable', [subject]),
    };
  });
  const span = { startMs: atSecond(20), endMs: atSecond(60) };
  return tellLoss(input, { edges, cut: cut.map((name) => nodeNamed(input, name)), ...span, isPair: false });
}

it.each([
  ['both sides say so', 'n1>n2 n1>n3 n2>n1 n3>n1', 'could not reach n2 and n3, and vice versa;'],
  ['only the others say so', 'n2>n1 n3>n1', 'could not be reached by n2 and n3;'],
  ['only the one that is cut off says so', 'n1>n2 n1>n3', 'could not reach n2 and n3;'],
  ['each side misses others', 'n1>n2 n3>n1', 'could not reach n2, and n3 could not reach it;'],
])('tells who could not reach whom where %s', (_, links, words) => {
  expect(told(links).summary).toContain(words);
});

it('claims nothing for those who said nothing', () => {
  expect(told('n3>n1 n3>n2', { cut: ['n1', 'n2'] }).summary).toContain('could not be reached by n3;');
});

describe('a cut', () => {
  const ofFirst = `${work(0, 18)}\n${work(58, 90)}`;

  it('is claimed of a node that goes on writing', () => {
    const { title, summary, firstMove } = told('n2>n1');
    expect([title, firstMove]).toEqual(['n1 was partitioned from n2', undefined]);
    expect(summary).toContain('kept running');
  });

  it('is not claimed of one that writes again only when it is nearly back', () => {
    const { title, summary, firstMove } = told('n2>n1', { ofFirst });
    expect(title).toBe('n1 did not respond');
    expect(summary).not.toContain('kept running');
    expect(firstMove?.lasting).toContain('ping n1');
  });

  it('is not claimed of one whose first words come as it meets the others again, long before they say so', () => {
    const back = `${work(0, 18)}\n30 info "connection established" "peer":"n2"\n${work(30, 90)}`;
    expect(told('n2>n1', { ofFirst: back }).title).toBe('n1 did not respond');
  });

  it('is claimed of a silent one to which no route leads', () => {
    const ofSecond = '25 error "dial tcp n1:7000: connect: no route to host"';
    expect(told('n2>n1', { ofFirst, ofSecond }).title).toBe('n1 was partitioned from n2');
  });
});

describe('a caller that reaches none of its servers', () => {
  const ofOthers = `${work(0, 18)}\n${work(62, 90)}`;

  it('is not said to be the one at fault where they all wrote nothing', () => {
    expect(told('n1>n2 n1>n3', { ofOthers })).toMatchObject({
      title: 'n1 was partitioned from n2 and n3, or n2 and n3 stalled',
      undecided: true,
    });
  });
  it('was cut off where one of them went on writing', () => {
    expect(told('n1>n2 n1>n3', { ofOthers, ofSecond: work(30, 40) }).title).toBe(
      'n1 was partitioned from n2 and n3',
    );
  });
});

describe('a caller whose servers write on', () => {
  const fails = (error: string) => `${work(0, 90)}\n20 error "call to n2 and n3 failed: ${error}"`;
  const titleOf = (error: string): string | undefined => {
    const input = caseOf({
      'n1.log': service('n1')(fails(error)),
      'n2.log': service('n2')(work(0, 90)),
      'n3.log': service('n3')(work(0, 90)),
    });
    const edges = input.observations
      .filter(({ tone }) => tone === 'bad')
      .flatMap((seen) => seen.subjects.map((subject) => ({ ...seen, subject, seen })));
    const loss = { edges, cut: [nodeNamed(input, 'n1')], startMs: atSecond(20), endMs: atSecond(60) };
    return tellLoss(input, { ...loss, isPair: false }).title;
  };

  it('only got no answer where its requests timed out', () =>
    expect(titleOf('request timed out')).toBe('n1 got no response from n2 and n3'));
  it('was partitioned from n2 where it found no route', () =>
    expect(titleOf('no route to host')).toBe('n1 was partitioned from n2'));
});

it('is told as one link where a node misses a single other, and nobody misses it', () => {
  expect(told('n1>n2').title).toBe('n1 could not reach n2');
});

it('is told as a cut where it misses several', () => {
  expect(told('n1>n2 n1>n3').title).toBe('n1 was partitioned from n2 and n3');
});
