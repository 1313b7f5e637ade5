// Prints what a program can see of the functions that the preload wraps. It must be the same without the preload.
import children from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import { mock } from 'node:test';
import { promisify } from 'node:util';

const shapeOf = (owner) =>
  Object.entries(Object.getOwnPropertyDescriptors(owner)).map(([key, { value, ...flags }]) => [
    key,
    flags,
    typeof value === 'function' && [value.name, value.length, Reflect.ownKeys(value).map(String)],
  ]);
// The last frame depends on whether any tick was pending at the start.
const framesOf = ({ stack }) => stack.split('\n').filter((line) => !line.includes('task_queues'));
const errorOf = (error) => [error.constructor.name, { ...error }, framesOf(error)];
const failureOf = async (work) => {
  try {
    return await work();
  } catch (error) {
    return errorOf(error);
  }
};

const seen = { isSqliteLoaded: process.moduleLoadList.includes('NativeModule sqlite') };
const { DatabaseSync, StatementSync } = await import('node:sqlite');
class Store extends DatabaseSync {}
const store = new Store(':memory:');
store.prepare('SELECT 1').get();
const classes = [net.Socket, net.Server, children.ChildProcess, DatabaseSync, StatementSync];
seen.shapes = [fs, fs.promises, children, ...classes.map((each) => each.prototype)].map(shapeOf);
seen.errors = [
  await failureOf(() => fs.readFileSync('missing')),
  await failureOf(() => fs.promises.readFile('missing')),
  await failureOf(() => promisify(fs.readFile)('missing')),
  await failureOf(() => fs.readFileSync({})),
  await failureOf(() => fs.mkdir('folder', { mode: 'wrong' }, () => {})),
  await failureOf(() => store.exec('NONSENSE')),
];
seen.stackSettings = [Error.stackTraceLimit, Error.prepareStackTrace?.name];
seen.preloaded = globalThis.preloaded;

mock.timers.enable();
const cwd = mock.method(process, 'cwd');
await fs.promises.writeFile('under-mock-timers', '');
seen.underMocks = [await promisify(fs.exists)('under-mock-timers'), cwd.mock.callCount()];
mock.reset();

seen.order = [];
const written = fs.promises.writeFile('ordered', '').then(() => seen.order.push('written'));
process.nextTick(() => seen.order.push('tick'));
queueMicrotask(() => seen.order.push('microtask'));
await written;
process.stdout.write(JSON.stringify(seen));
