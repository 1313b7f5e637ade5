import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

describe("a project's folder", () => {
  const healthy = logOf(100, (second) => `INFO order saved id=${second}`);
  const examples = logOf(12, () => 'FATAL could not write to file: no space left on device');
  const pods =
    'NAME    READY   STATUS             RESTARTS   AGE\ndb-0    0/1     CrashLoopBackOff   9          1h\n';

  it.each([
    ['docs/runbook.md', `# When the disk is full\n\n\`\`\`\n${examples}\`\`\`\n`],
    ['incident.md', examples],
    ['guide.adoc', `= Disks\n\n----\n${examples}----\n`],
    ['pods.md', pods],
    ['docs/disk.txt', `You will see:\n${examples}`],
    ['src/Disk.test.tsx', `const sample = \`\n${examples}\`;\n`],
    ['tests/test_disk.py', `SAMPLE = """\n${examples}"""\n`],
    ['dist/app.js', `${'var a=1;'.repeat(200)}throw Error("FATAL 10:00:00 no space left on device")`],
  ])('is analyzed without the examples in %s', async (name, text) => {
    const { verdict, summary } = await diagnoseFiles({ 'logs/app.log': healthy, [name]: text });
    expect(verdict).toMatch(/^No failure/);
    expect(summary).toMatchObject({ files: 1, events: 100 });
  });

  it.each([
    ['docs/stdout', examples],
    ['mail.example.sh', examples],
    ['etcd.service', `-- Boot 3f2a --\n${examples}`],
    ['output.txt', `starting\n${examples}`],
  ])('is analyzed with the log %s', async (name, text) => {
    expect((await diagnoseFiles({ 'logs/app.log': healthy, [name]: text })).page).toContain('no space left');
  });

  it('is analyzed with a document that the caller names', async () => {
    const { page } = await diagnoseFiles({ 'incident.md': examples }, { paths: ['incident.md'] });
    expect(page).toContain('no space left');
  });
});

describe("Kibana's times", () => {
  const rows = (write: (clock: string, message: string) => string) =>
    [
      write('08:00:02.500', 'promoted to leader'),
      write('08:00:01.200', 'demoted: the store is not reachable'),
      write('08:00:00.100', 'renewing the lease'),
    ].join('\n');

  it.each([
    rows((clock, message) => `2026-11-03 @ ${clock}\t${message}`),
    rows((clock, message) => `Nov 3, 2026 @ ${clock}\t${message}`),
    rows((clock, message) => `\tNov 3, 2026 @ ${clock}\tapi-1\t${message}`),
    rows((clock, message) => `Nov 3, 2026 @ ${clock}\n${message}`),
    rows((clock, message) => `November 3rd 2026, ${clock}\t${message}`),
    rows((clock, message) => `03.11.2026 @ ${clock} ${message}`),
    rows((clock, message) => JSON.stringify({ '@timestamp': `Nov 3, 2026 @ ${clock}`, message })),
    `Time\tmessage\n${rows((clock, message) => `Nov 3, 2026 @ ${clock}\t${message}`)}`,
  ])('are read in %j', async (text) => {
    expect((await diagnoseFiles({}, { text })).summary).toMatchObject({
      events: 3,
      start: '2026-11-03T08:00:00.100Z',
      end: '2026-11-03T08:00:02.500Z',
    });
  });
});
