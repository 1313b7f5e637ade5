import { describe, expect, it } from 'vitest';
import { diagnose } from '../../src/diagnosis/diagnose.ts';
import { listNames } from '../../src/diagnosis/hypothesis.ts';
import { condense } from '../../src/diagnosis/ranking/condense.ts';
import { caseOf, diagnoseLogs } from './diagnose-logs.ts';
import { restart, shopsWith } from './shops.ts';
import { every } from './write-log.ts';

const says = (text: string, fromS = 60): string => every(2, fromS, 110, `error "${text}"`);
const ALL = 'shop-1, shop-2 and shop-3';

function toldOf(...blocks: string[]) {
  const input = caseOf(shopsWith(blocks));
  return condense(diagnose([input]).ranked, input.nodes).map(({ hypothesis }) => hypothesis);
}
const culpritsOf = (...blocks: string[]): string[] =>
  toldOf(...blocks).map(({ culprits }) => listNames(culprits));

describe('pools that run dry', () => {
  const dry = (fromS: number): string =>
    says('HikariPool-1 - Connection is not available, request timed out after 3000ms.', fromS);

  it('are one fault of something shared where no instance is spared', () => {
    const [found, ...others] = toldOf(dry(60), dry(63), dry(66));
    expect(others).toEqual([]);
    expect(found?.summary).toContain('check what they share');
  });
  it('are each its own where one is spared', () =>
    expect(culpritsOf(dry(60), dry(63), '').sort()).toEqual(['shop-1', 'shop-2']));
  it('are each its own where they do so far apart', () =>
    expect(culpritsOf(dry(30), dry(60), dry(90))).toHaveLength(3));
});

describe('refusals that name nobody', () => {
  const refused = says('JsonWebTokenError: invalid signature');

  it('are not told as between the instances that all have them', () =>
    expect(toldOf(refused, refused, refused)[0]?.title).toBe(`logins on ${ALL} are rejected`));
  it('are laid at the one that was restarted just before', () =>
    expect(culpritsOf(refused, `${restart(55)}\n${refused}`, refused)[0]).toBe('shop-2'));
});

describe('what the server of an application answers', () => {
  const readOnly = says('cannot execute INSERT in a read-only transaction');

  it('is told of all instances that get it', () =>
    expect(toldOf(readOnly, readOnly, readOnly)[0]?.title).toContain(ALL));
  it('is told of none that does not', () =>
    expect(toldOf(readOnly, '', '')[0]?.title).toMatch(/from shop-1$/));
});

describe('an exceeded quota', () => {
  const QUOTA = 'You exceeded your current quota, please check your plan and billing details.';
  const adviceOn = (text: string): string =>
    diagnoseLogs(shopsWith([says(text)]))[0]?.recommendations?.[0] ?? '';

  it('is one of an account', () => expect(adviceOn(`RateLimitError: 429 ${QUOTA}`)).toContain('billing'));
  it('is not where the provider says so of each minute too', () =>
    expect(adviceOn(`429 RESOURCE_EXHAUSTED: ${QUOTA} Please retry in 23.5s.`)).not.toContain('billing'));
});
