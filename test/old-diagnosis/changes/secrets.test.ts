import { describe, expect, it } from 'vitest';
import { answerFor } from './answer-for.ts';

const time = (second: number): string => new Date(Date.UTC(2026, 10, 2, 10, 0, second)).toISOString();
const seconds = Array.from({ length: 120 }, (_, i) => i);
const json = (second: number, level: string, msg: string, fields = {}): string =>
  JSON.stringify({ time: time(second), level, msg, ...fields });

async function changesOf(lines: readonly string[]): Promise<string> {
  const { changes, other_lines } = await answerFor({ 'api.log': `${lines.join('\n')}\n` });
  return JSON.stringify({ changes, other_lines });
}

describe('secrets in changes', () => {
  it.each([
    ['a list under the name of a secret', { password: ['swordfish'] }],
    ['a value with a quote', { password: 'a"swordfish' }],
    ['a name/value pair', { env: [{ value: 'swordfish', name: 'DB_PASS' }] }],
    ['a list of arguments', { args: ['redis-cli', '-a', 'swordfish'] }],
    [
      'a value that is cut inside a password',
      { cmd: `${'y '.repeat(490)}pg://u:swordfish${'x'.repeat(20)}@h` },
    ],
  ])('are masked in %s', async (_name, fields) => {
    const work = seconds.map((i) => json(i, 'info', `order ${i} stored`));
    const shown = await changesOf([...work, json(121, 'error', 'bad settings', fields)]);
    expect(shown).toContain('bad settings');
    expect(shown).not.toContain('swordfish');
  });

  it('are masked if the key was parsed as a logger name', async () => {
    const shown = await changesOf([`${time(0)} INFO starting`, `${time(1)} ERROR DB_PASSWORD: swordfish`]);
    expect(shown).toContain('[REDACTED]');
    expect(shown).not.toContain('swordfish');
  });

  it('are masked in a changed value, unlike the other values of the line', async () => {
    const shown = await changesOf(
      seconds.map(
        (i) =>
          `${time(i)} INFO check zone=z${i < 60 ? 1 : 2} Cookie: sid=sword${i >= 30 && i < 50 ? 2 : 1}fish`,
      ),
    );
    expect(shown).toContain('"field":"sid"');
    expect(shown).toContain('"during":"z2"');
    expect(shown).not.toContain('fish');
  });
});
