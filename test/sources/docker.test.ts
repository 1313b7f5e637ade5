import { describe, expect, it } from 'vitest';
import type { PipeText } from '#sources/kinds/containers/program';
import { matcherOf, SERVICE_LABEL } from '#sources/kinds/docker/containers';
import { dockerSource } from '#sources/kinds/docker/index';
import { mergePipes } from '#sources/kinds/docker/merge-pipes';
import { drain } from './harness.ts';

const line = (second: number, text: string) => `2026-11-02T10:00:0${second}.000000000Z ${text}\n`;

async function merged(...pieces: PipeText[]): Promise<string> {
  async function* arrive() {
    yield* pieces;
  }
  let text = '';
  for await (const some of mergePipes(arrive())) text += some;
  return text;
}

describe('stdout and stderr', () => {
  const [out, err] = [line(1, 'a') + line(3, 'c'), line(2, 'b') + line(3, 'd')];
  const expected = line(1, 'a') + line(2, 'b') + line(3, 'c') + line(3, 'd');

  it('have one order, however they arrive', async () => {
    expect(await merged([0, out], [1, err])).toBe(expected);
    expect(await merged([1, err], [0, out])).toBe(expected);
    expect(await merged([1, err.slice(0, 40)], [0, out.slice(0, -1)], [1, err.slice(40)])).toBe(expected);
  });

  it("do not include docker's own messages", async () => {
    expect(await merged([1, 'WARNING: no config\n'], [0, out], [1, err])).toBe(expected);
  });
});

it.each([
  ['', true],
  ['db', true],
  ['web, shop-db-1', true],
  ['service=web,service=db', true],
  ['db,tier=data', true],
  ['d', false],
  ['name=db', false],
  ['db,tier=api', false],
  ['--all', false],
])('the selector %j matches: %s', (selector, isMatch) => {
  expect(matcherOf(selector)('shop-db-1', { [SERVICE_LABEL]: 'db', tier: 'data' })).toBe(isMatch);
});

it.each([
  [{ address: 'tcp://engine.example:2375' }, undefined, /name of a context/],
  [{}, '--all=true', /not a Compose project/],
  [{}, undefined, /was not found. Install docker/],
])('%j with the scope %s is refused', async (config, scope, message) => {
  const options = { docker: '/nonexistent/docker' };
  const request = { sinceMs: 0, untilMs: 1, scope };
  await expect(drain(dockerSource, { ...config, options }, request)).rejects.toThrow(message);
});
