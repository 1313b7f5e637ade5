import { describe, expect, it } from 'vitest';
import { findFiles } from '#formats/logs/find-files';
import { temporaryFolder } from '../../files/temporary-folder.ts';
import { readFile } from './read-file.ts';

const steps = [1, 2, 3].map((step) => ({ step, state: 'queued', inputs: [{ size: 1 }, { size: 2 }] }));
const document = { version: 2, owners: [{ id: 7 }], run: { steps } };
const toLines = (values: readonly unknown[], indent?: number): string =>
  values.map((value) => `${JSON.stringify(value, null, indent)}\n`).join('');

describe('JSON that is no log', () => {
  it.each([
    ['a document on one line', toLines([document])],
    ['an indented document', toLines([document], 2)],
    ['an indented list', toLines([steps], 1)],
    ['indented objects in a row', toLines(steps, 2)],
    ['lines', toLines(steps)],
  ])('is records with their whole text as the message: %s', async (_, text) => {
    const { events, report } = await readFile(text);
    expect(events.map(({ fields }) => fields)).toEqual(steps);
    expect(events.map(({ message }) => message)).toEqual(steps.map((step) => JSON.stringify(step)));
    expect(report.misread).toBeUndefined();
  });

  it('stays one record if it has a time and a level', async () => {
    const { events } = await readFile(toLines([{ time: '2026-03-01T10:00:00Z', level: 'info', steps }]));
    expect(events).toHaveLength(1);
  });

  it('stays with the line of text that printed it', async () => {
    const { events } = await readFile(`2026-03-01 10:00:00 INFO plan:\n${toLines([document], 2)}`);
    expect(events).toHaveLength(1);
  });

  it('takes a member as its message only if that is prose, or a logger wrote it', async () => {
    const records = [
      { event: 'JobEnd', job: 1 },
      { event: 'the job ended' },
      { event: 'login', level: 'info' },
    ];
    const { events } = await readFile(toLines(records));
    expect(events.map(({ message }) => message)).toEqual([
      JSON.stringify(records[0]),
      'the job ended',
      'login',
    ]);
  });

  it('takes the time of the first object inside it, but no deadline, duration or id', async () => {
    const job = { startedAt: 1772359200000, endedAt: 1772359205000, expiresAt: 1772369200000 };
    const { events } = await readFile(
      toLines([{ job, usage: { cpuTime: 1900000000 } }, { job: { id: 1772359205000 } }]),
    );
    expect(events.map(({ timeMs }) => timeMs)).toEqual([job.endedAt, undefined]);
  });

  it('is skipped in a folder if it is configuration', async () => {
    const settings = ['.eslintrc.json', 'appsettings.Development.json', 'package.json', 'tsconfig.json'];
    const names = [...settings, 'config-server.json', 'steps.json'];
    const baseFolder = temporaryFolder(Object.fromEntries(names.map((name) => [name, toLines([document])])));
    const { skipped } = await findFiles(['.'], { baseFolder });
    expect(skipped.map(({ name }) => name)).toEqual(settings);
    expect((await findFiles(['package.json'], { baseFolder })).skipped).toEqual([]);
  });
});
