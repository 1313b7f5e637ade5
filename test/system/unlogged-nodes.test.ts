import { describe, expect, it } from 'vitest';
import { NodeDirectory } from '../../src/system/node-directory.ts';
import { addUnloggedByName } from '../../src/system/unlogged-nodes.ts';

/** The directory of some logs, the first of which has the given error lines. */
function directoryAfter(logs: readonly string[], ...texts: string[]): NodeDirectory {
  const directory = new NodeDirectory();
  const [observer] = logs.map((name) => directory.add(name, [`${name}.log`]));
  addUnloggedByName(directory, observer ? texts.map((text) => ({ observer, text })) : []);
  return directory;
}
const unlogged = (logs: readonly string[], ...texts: string[]): string[] =>
  directoryAfter(logs, ...texts).nodes.flatMap(({ name, streams }) => (streams.length === 0 ? name : []));

describe('a node without a log', () => {
  it.each([
    [['db1', 'db2'], "Can't connect to server on 'db3'", 'db3'],
    [['etcd-a', 'etcd-b'], 'etcd-c is gone', 'etcd-c'],
    [['db-0.db.svc', 'db-1.db.svc'], 'lost db-2.db.svc', 'db-2.db.svc'],
    [['mq1', 'mq2'], 'node rabbit@mq3.lan down', 'mq3'],
    [['web', 'db1'], 'no answer from http://db2:9000/health', 'db2'],
    [['web', 'db1.lan'], 'could not translate host name "db2.lan"', 'db2.lan'],
  ])('is known beside %j by: %s', (logs, text, name) => {
    expect(unlogged(logs, text)).toEqual([name]);
  });

  it('is known under a key whose other values have logs', () => {
    expect(unlogged(['shop', 'stock'], '"target":"stock"', '"target":"ledger"')).toEqual(['ledger']);
  });

  it('has the number in its name as an id if its peers do', () => {
    const directory = directoryAfter(['kafka1', 'kafka3']);
    const [first, third] = directory.nodes;
    if (first === undefined || third === undefined) throw new Error('two nodes were added');
    directory.addAlias(first, '#1');
    directory.addAlias(third, '#3');
    addUnloggedByName(directory, [{ observer: first, text: 'kafka2:9092 is gone' }]);
    expect(directory.resolve('2')?.name).toBe('kafka2');
    expect(directoryAfter(['kafka1', 'kafka3'], 'kafka2:9092 is gone').resolve('2')).toBeUndefined();
  });

  it.each([
    ['one that has a log', ['db1', 'db2'], 'db2 is gone'],
    [
      'one that writes to two shared files',
      ['db1', 'db2', 'db3@app', 'db3@syslog'],
      'host=db2 host=db3 failed',
    ],
    ['a name of another kind', ['db1', 'db2'], 'sha256 and utf8 failed'],
    ['a name like that of one log, if nobody calls it', ['web', 'task1'], 'task2 failed'],
    ['one of many threads', ['worker-1', 'worker-2'], 'worker-5 worker-6 worker-7 worker-8 failed'],
    ['the value of a key that names no nodes', ['shop', 'stock'], 'target=hyper target=sqlx'],
    ['its own machine', ['shop', 'stock'], 'host=stock host=localhost'],
  ])('is not %s', (_, logs, text) => {
    expect(unlogged(logs, text)).toEqual([]);
  });
});
