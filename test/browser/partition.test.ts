import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';
import { renderHtmlPage } from '#reports/html';
import { clusterRecording } from '../cluster-recording.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { openPage } from './chromium.ts';

describe('an injected partition', () => {
  it('is a band in the lanes of its nodes, with the leaders', async () => {
    const report_path = join(temporaryFolder(), 'report.html');
    await analyzeLogs({ paths: [temporaryFolder(clusterRecording({ partition: {} }))], report_path });
    const timeline = (await openPage(report_path)).locator('[data-chart="timeline"]');
    const title =
      'Injected: cut db1 off from db2 and db3; db1 was taken to lead, from 08:00:08.000 to 08:00:14.000';
    expect(await timeline.locator('.partitions rect').allTextContents()).toEqual([title, title, title]);
    expect(await timeline.textContent()).toContain('db2: leader from 08:00:10.000 to 08:00:28.752');
  });

  it('is a band over each side of a sequence diagram, which spares the command', async () => {
    const sides = { hit: ['db2'], apart: ['db1', 'db3', 'db4', 'db5'] };
    const steps = [
      { timeMs: 0, from: 'db2', text: 'cut db2 off', role: 'fault', sides },
      { timeMs: 1, from: 'test', to: 'db2', text: 'SET a 1' },
      { timeMs: 9, from: 'db2', text: 'the partition heals', role: 'end' },
    ];
    const data = { runs: [{ title: 'It fails', hasFailed: true, steps }] };
    const html = renderHtmlPage(
      { title: 'A', blocks: [{ chart: 'sequence', label: 'B', data }] },
      'experiment',
    );
    const page = await openPage(join(temporaryFolder({ 'a.html': html }), 'a.html'));
    const bands = await Promise.all(
      (await page.locator('.partitions rect').all()).map((band) => band.boundingBox()),
    );
    const bandOf = async (name: string) => {
      const { x, width } = await page.getByText(name, { exact: true }).boundingBox();
      return bands.findIndex((band) => band.x < x + width / 2 && x + width / 2 < band.x + band.width);
    };
    expect(await Promise.all(['test', 'db2', ...sides.apart].map(bandOf))).toEqual([-1, 0, 1, 1, 1, 1]);
  });
});
