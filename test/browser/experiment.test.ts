import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { spawnCommand } from '../e2e/built-program.ts';
import { counterSystem, RACY } from '../e2e/counter-system.ts';
import { HOSTILE, openPage } from './chromium.ts';

describe('the report of a search', () => {
  it('draws the failing run beside a passing one, with its text as text', async () => {
    const hostile = `process.on('exit', (code) => code && console.log('lost ' + ${JSON.stringify(HOSTILE)}));`;
    const { cwd } = await counterSystem(hostile + RACY);
    const options = [
      '--system',
      'system.yaml',
      '--port',
      '0',
      '--fails-with',
      'lost',
      '--report',
      'race.html',
    ];
    expect(spawnCommand(['provoke', ...options], { cwd }).status).toBe(1);
    const page = await openPage(join(cwd, 'race.html'));
    const [failing, passing] = await page.locator('[data-chart="sequence"] svg').all();
    expect((await failing.boundingBox()).y).toBe((await passing.boundingBox()).y);
    expect(await failing.textContent()).toMatch(/store.*held\].*the held \w+ arrives/s);
    expect(await passing.textContent()).toMatch(/PUT \/count/);
    expect(await passing.textContent()).not.toContain('held');
    expect(await page.locator('h2').textContent()).toContain('<img src=x');
  });
});
