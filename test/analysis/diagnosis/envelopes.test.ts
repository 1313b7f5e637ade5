import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

describe('an error in a JSON log of Docker', () => {
  it.each([
    ['plain', 'INFO cache ready size=7'],
    ['colored', 'INFO cache ready \u001b[36msize=\u001b[0m7'],
    ['empty', ''],
    ['blank', '  '],
  ])('is told apart from the other lines if the first are %s', async (_, first) => {
    const lines = Array.from({ length: 200 }, (_, i) => {
      const text = i < 3 ? first : i < 190 ? `INFO saved order ${i}` : 'ERROR tariff has no zone';
      return `${JSON.stringify({ log: `${text}\n`, stream: 'stderr', time: timeAt(i) })}\n`;
    });
    const { verdict } = await diagnoseFiles({ 'api.log': lines.join('') });
    expect(verdict).toContain('tariff has no zone" 10 times');
  });
});

it('takes numbered services of Compose for replicas', async () => {
  const container = (service: string) => ({
    Id: Buffer.from(service).toString('hex').padEnd(64, '0'),
    Created: timeAt(0),
    Name: `/shop-${service}-1`,
    Image: 'sha256:1',
    RestartCount: 0,
    HostConfig: {},
    NetworkSettings: { Networks: {} },
    State: { Status: 'running', Running: true, StartedAt: timeAt(0) },
    Config: {
      Image: 'shop',
      Labels: { 'com.docker.compose.project': 'shop', 'com.docker.compose.service': service },
    },
  });
  const leadsFrom = (start: number) =>
    logOf(200, (second) => (second === start ? 'INFO became leader at term 2' : 'INFO idle'));
  const pageOf = async (one: string, other: string) => {
    const { page } = await diagnoseFiles({
      'inspect.json': JSON.stringify([one, other].map(container), undefined, 4),
      [`shop-${one}-1.log`]: leadsFrom(10),
      [`shop-${other}-1.log`]: leadsFrom(60),
    });
    return page;
  };
  expect(await pageOf('db1', 'db2')).toContain('Two leaders in term 2');
  expect(await pageOf('orders', 'stock')).not.toContain('Two leaders');
});
