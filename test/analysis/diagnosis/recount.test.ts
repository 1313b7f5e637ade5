import { describe, expect, it } from 'vitest';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';
import { randomFrom } from './random.ts';

const SECONDS = 900;
const NODES = ['api-1', 'api-2', 'db-1'];
const BURSTS = ['ERROR ledger write rejected', 'WARN cache refill is late', 'ERROR quota lookup broke down'];

/** Regular traffic with two bursts, a surge of a steady warning, a pause and a restart, each at a random place. */
function plant(seed) {
  const random = randomFrom(seed);
  const records = [];
  const add = (node, second, text) => records.push({ node, second, text });
  const [paused, restarted] = [random(3), random(3)].map((i) => NODES[i]);
  const [pauseAt, restartAt, surgeAt] = [200 + random(200), 550 + random(200), 200 + random(500)];
  const bursts = BURSTS.toSpliced(random(3), 1).map((text) => ({
    text,
    from: 150 + random(600),
    length: 5 + random(60),
  }));
  for (let second = 0; second < SECONDS; second++)
    for (const node of NODES) {
      if (node === paused && second >= pauseAt && second < pauseAt + 90) continue;
      if (node === restarted && second >= restartAt && second < restartAt + 20) continue;
      if (second === 0 || (node === restarted && second === restartAt + 20))
        add(node, second, 'INFO Server started');
      add(node, second, `INFO handled call in ${10 + random(9)} ms`);
      if (random(second >= surgeAt && second < surgeAt + 45 ? 1 : 40) === 0)
        add(node, second, 'WARN page size is deprecated');
      for (const { text, from, length } of bursts)
        if (second >= from && second < from + length && random(2) === 0) add(node, second, text);
    }
  return { records, bursts };
}

const filesOf = (records) =>
  Object.fromEntries(
    NODES.map((node) => [
      `${node}.log`,
      records
        .flatMap((record) => (record.node === node ? `${timeAt(record.second)} ${record.text}\n` : []))
        .join(''),
    ]),
  );

const clockAt = (second) => timeAt(second).slice(11, 19);
const ROW =
  /^([\d:]{8})(?:-([\d:]{8}))?(?: ([\d,]+)x)?(?: \(([\d,]+) in all\))?(?: \([a-z -]+\)| \(\d+ of them [a-z\d: ]+\))?(?: (?:warn|error))?(?: ([\w, -]+))?: .* {2}(\S+)\.log:(\d+)$/;
const numberIn = (text) => Number(text.replaceAll(',', ''));
const shapeOf = (text) => text.replace(/\d+/g, '');

describe.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])('planted faults of seed %i', (seed) => {
  const { records, bursts } = plant(seed);
  const like = (file, line) => {
    const cited = records.filter(({ node }) => file.startsWith(node))[line - 1];
    return records.filter(({ text }) => shapeOf(text) === shapeOf(cited.text));
  };

  it('give a page whose rows have the counts, times and nodes of their records', async () => {
    const { page } = await diagnoseFiles(filesOf(records));
    // These rows quote one record each, and count nothing.
    const rows = page
      .replace(/^Before the leading error.*(?:\n\d.*)+/m, '')
      .split('\n')
      .flatMap((line) => (line.includes('median of') ? [] : [ROW.exec(line) ?? []].filter((row) => row[0])));
    const kindRows = rows.filter((row) => / (?:warn|error)\b|x\b/.test(row[0].split(': ')[0]));
    for (const [, first, last = first, count = '1', total, names, node, line] of kindRows) {
      const all = like(node, Number(line));
      const named = all.filter(({ second }) => clockAt(second) >= first && clockAt(second) <= last);
      expect([clockAt(named[0].second), clockAt(named.at(-1).second), named.length]).toEqual([
        first,
        last,
        numberIn(count),
      ]);
      expect(all.length).toBe(numberIn(total ?? count));
      expect(new Set((names ?? node).split(', '))).toEqual(new Set(named.map((record) => record.node)));
    }
    for (const { text } of bursts)
      expect(kindRows.some((row) => row[0].includes(text.replace(/^\w+ /, '')))).toBe(true);
  });

  it('give changes that are new only if nothing like them came before', async () => {
    const { changes } = await diagnoseFiles(filesOf(records));
    for (const { change, time, last, count, total, nodes, file, line } of changes) {
      if (change !== 'new' && change !== 'surge') continue;
      const all = like(file, line);
      const named = all.filter(({ second }) => timeAt(second) >= time && timeAt(second) <= last);
      expect({ count, total: total ?? count, nodes: new Set(nodes) }).toEqual({
        count: named.length,
        total: all.length,
        nodes: new Set(named.map(({ node }) => node)),
      });
      if (change === 'new') expect(time).toBe(timeAt(all[0].second));
    }
    expect(changes).toContainEqual(
      expect.objectContaining({ change: 'surge', text: 'page size is deprecated' }),
    );
  });
});
