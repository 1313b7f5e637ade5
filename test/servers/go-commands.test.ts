// The ways in which a command can run `go test`, and searches of its tests.
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { goModule, gorootOf, RELEASES, withGo } from './support/go.ts';

const [OLDER, NEWEST] = RELEASES;
const SESSION = resolve(import.meta.dirname, '../../sessions/go-missed-update');
/** Each binary that runs adds its path to a file. */
const LOCKING = `func TestLock(t *testing.T) { var mu sync.Mutex
  mu.Lock()
  path, _ := os.Executable(); log, _ := os.OpenFile(os.Getenv("RUNS"), os.O_APPEND|os.O_WRONLY, 0); fmt.Fprintln(log, path) }`;
const HOLD = { on: 'Mutex.Lock', at: 'a_test.go:3', ms: 1 };

function recordTwice(files, command, { fault = HOLD, env = {}, release = NEWEST } = {}) {
  const runs = join(temporaryFolder({ runs: '' }), 'runs');
  const cwd = goModule({ 'a_test.go': LOCKING, ...files });
  const result = withGo(release, cwd, { RUNS: runs, ...env }).record([fault], ['--repeat', '2'], ...command);
  expect(
    result.runs.map(({ exit_status, faults }) => [exit_status, faults[0].message?.site]),
    result.stderr + result.logs,
  ).toEqual(Array(2).fill([0, fault.at]));
  return { ...result, cwd, binaries: readFileSync(runs, 'utf8').trim().split('\n') };
}

/** A copy of a release that shares its files. */
function copyOf(release, path) {
  mkdirSync(join(path, '..'), { recursive: true });
  execFileSync('cp', ['-al', gorootOf(release), path]);
  return path;
}

describe('a command', () => {
  const script = (text) => [{ 'test.sh': text }, ['sh', 'test.sh']];
  it.each([
    ['is go test', {}, ['go', 'test', './...']],
    ['has -tags and flags of its own', {}, ['go', 'test', '-tags', 'a', '.', '-args', '-test.short']],
    [
      'is make',
      { Makefile: 'GOFLAGS ?= -p=1\ntest:\n\tgo build $(GOFLAGS) ./... && go vet && go test ./...\n' },
      ['make'],
    ],
    ['replaces GOFLAGS', ...script('GOFLAGS=-mod=mod go test')],
    ['starts Go by its path', ...script('"$(go env GOROOT)/bin/go" test ./...')],
    ['runs in another folder', ...script('folder=$PWD; cd /; go -C "$folder" test')],
  ])('builds once if it %s', (_, files, command) => {
    const { binaries } = recordTwice(files, command);
    expect(binaries).toEqual([binaries[0], binaries[0]]);
  });

  it.each([['-json'], ['-cover'], ['-trimpath'], ['-race'], ['-exec=env'], ['-failfast']])(
    'works with %s',
    (flag) => {
      expect(
        recordTwice({}, ['go', 'test', flag], { env: { CGO_ENABLED: '1', CC: 'gcc' } }).binaries,
      ).toHaveLength(2);
    },
  );

  it('keeps what -race finds, the profile of coverage, and an overlay of its own', () => {
    const cwd = goModule({
      'a.go': 'var n int\nfunc Add() { n++ }',
      'b.txt':
        'package app\nimport "testing"\nimport "time"\nfunc TestRace(t *testing.T) { go Add(); time.Sleep(1e7); Add() }',
      'overlay.json': '{"Replace": {"b_test.go": "b.txt"}}',
    });
    const { record } = withGo(NEWEST, cwd, { CGO_ENABLED: '1', CC: 'gcc' });
    const start = { on: 'goroutine start', ms: 1 };
    const { stdout, runs } = record([start], [], 'go', 'test', '-race', '-overlay=overlay.json');
    expect([stdout, runs[0].faults[0].fired]).toEqual([expect.stringContaining('WARNING: DATA RACE'), true]);
    record([start], [], 'go', 'test', '-overlay=overlay.json', '-coverprofile=cover.out');
    expect(readFileSync(join(cwd, 'cover.out'), 'utf8')).toMatch(/a\.go:3\.\d+,3\.\d+ 1 1/);
  });

  it.each([[['./...']], [['-v', '-p', '1', './...']], [[]], [['-run', 'None', '.']], [['./broken']]])(
    'prints what go test %j prints',
    (args) => {
      const cwd = goModule({
        'a_test.go': 'func TestA(t *testing.T) { fmt.Println("hello") }',
        'b/b_test.go': 'func TestB(t *testing.T) { fmt.Fprintln(os.Stderr, "noise"); t.Fatal("wrong") }',
        'c/c.go': 'var C int',
        ...(args[0] === './broken' && { 'broken/a_test.go': 'func TestA(t *testing.T) { missing() }' }),
      });
      const { env, record } = withGo(NEWEST, cwd);
      const plain = spawnSync('go', ['test', '-count=1', ...args], {
        cwd,
        env: { ...process.env, ...env },
        encoding: 'utf8',
      });
      const { status, stdout, stderr } = record([], [], 'go', 'test', ...args);
      const linesOf = (text) =>
        text
          .replace(/\d+\.\d+s/g, 'TIME')
          .split('\n')
          .sort();
      expect([status, linesOf(stdout)]).toEqual([plain.status, linesOf(plain.stdout)]);
      expect(stderr).toContain(plain.stderr);
    },
  );

  it('holds a line in one of several packages', () => {
    const fault = { ...HOLD, at: 'b/a_test.go:3' };
    expect(recordTwice({ 'b/a_test.go': LOCKING }, ['go', 'test', './...'], { fault }).binaries).toHaveLength(
      4,
    );
  });

  it('builds again what a script has changed between two equal commands', () => {
    const cwd = goModule({
      'a_test.go': 'func TestA(t *testing.T) { fmt.Println("value", value) }',
      'test.sh': 'for n in 1 2; do echo "package app; const value = $n" > v.go; go test; done',
    });
    const { logs } = withGo(NEWEST, cwd).record([], ['--repeat', '2'], 'sh', 'test.sh');
    expect(logs.match(/value \d/g)).toEqual(['value 1', 'value 2', 'value 1', 'value 2']);
  });

  it('works with a toolchain that Go has downloaded', () => {
    const modules = temporaryFolder();
    const [version] = readFileSync(join(gorootOf(NEWEST), 'VERSION'), 'utf8').split('\n');
    const name = `v0.0.1-${version}.linux-${process.arch === 'x64' ? 'amd64' : process.arch}`;
    const goroot = copyOf(NEWEST, join(modules, `golang.org/toolchain@${name}`));
    // A module cannot have another `go.mod`, so the download has this name for it.
    copyFileSync(join(goroot, 'src/go.mod'), join(goroot, 'src/_go.mod'));
    mkdirSync(join(modules, 'cache/download/golang.org/toolchain/@v'), { recursive: true });
    writeFileSync(
      join(modules, `cache/download/golang.org/toolchain/@v/${name}.ziphash`),
      `h1:${'A'.repeat(43)}=`,
    );
    const files = {
      'go.mod': `module example.com/app\n\ngo ${version.slice(2)}\n`,
      'b_test.go': 'func TestVersion(t *testing.T) { fmt.Println(runtime.Version()) }',
    };
    const env = { GOMODCACHE: modules, GOPROXY: `file://${modules}/none`, GOSUMDB: 'off' };
    expect(recordTwice(files, ['go', 'test'], { env, release: OLDER }).logs).toContain(version);
  });

  it.each([
    [
      'sync/cond.go',
      'func (c *Cond) Signal()',
      'func (c *Cond)  Signal()',
      'it has no Cond.Signal in sync/cond.go',
    ],
    ['runtime/debug.go', 'func NumCgoCall', 'func dsText() {}\nfunc NumCgoCall', 'dsText redeclared'],
  ])('exits with 2 if %s does not fit', (file, before, after, message) => {
    const goroot = copyOf(NEWEST, join(temporaryFolder(), 'go'));
    const text = readFileSync(join(goroot, 'src', file), 'utf8');
    rmSync(join(goroot, 'src', file));
    writeFileSync(join(goroot, 'src', file), text.replace(before, after));
    const { provoke } = withGo(NEWEST, goModule({ 'a_test.go': LOCKING }), { GOROOT: goroot });
    const { status, stderr } = provoke([], join(goroot, 'bin/go'), 'test');
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe('a search', () => {
  it.each(RELEASES)('finds the order of the worked example with Go %s, and proves its fix', (release) => {
    const { provoke, record, dsdebug } = withGo(release, SESSION);
    const { status, failures } = provoke(['--fails-with', 'registry.go:44: hangs'], 'go', 'test');
    const [{ failure, faults, folder }] = failures;
    expect([status, failure, faults]).toMatchObject([
      1,
      'TestNodeLearnsTheLeader: registry.go:44: hangs (chan receive)',
      [
        {
          at: expect.stringMatching(/^registry\.go:3[27]$/),
          until: { at: expect.stringMatching(/^registry\.go:/) },
        },
      ],
    ]);
    const verdictAfter = ({ out }) =>
      JSON.parse(dsdebug('analyze', out, '--before', folder, '--json').stdout).verification.outcome;
    const fixed = withGo(release, SESSION, { FIXED: '1' });
    expect(verdictAfter(fixed.record(faults, ['--repeat', '5'], 'go', 'test'))).toBe('gone');
    expect(verdictAfter(record(faults, ['--repeat', '5'], 'go', 'test'))).toBe('still there');
    expect(verdictAfter(record([], ['--repeat', '5'], 'go', 'test'))).toBe('not exercised');
  });

  it('does not call it gone if the other side of the race no longer runs', () => {
    const cwd = goModule({
      'b.go': 'func Stop(c chan int) { close(c) }',
      'a_test.go': `func TestSend(t *testing.T) { c := make(chan int, 1)
        if os.Getenv("FIXED") == "" { time.AfterFunc(50 * time.Millisecond, func() { Stop(c) }) }
        c <- 1 }`,
    });
    const fault = {
      on: 'channel send',
      at: 'a_test.go:4',
      ms: 1_000,
      until: { on: 'channel close', at: 'b.go:2' },
    };
    const [before, after] = ['', '1'].map(
      (FIXED) => withGo(NEWEST, cwd, { FIXED }).record([fault], ['--repeat', '4'], 'go', 'test').out,
    );
    const { stdout } = withGo(NEWEST, cwd).dsdebug('analyze', after, '--before', before);
    expect(stdout).toMatch(/Not seen again: .* at b\.go:2, is no longer seen/);
  });

  it('does not call it gone if another lock has only moved to the line of the fault', () => {
    const [before, after] = ['', '//\n'.repeat(7)].map((added) => {
      const cwd = temporaryFolder();
      cpSync(SESSION, cwd, { recursive: true });
      const text = readFileSync(join(cwd, 'registry.go'), 'utf8');
      writeFileSync(join(cwd, 'registry.go'), text.replace('// AwaitLeader', `${added}$&`));
      const fault = {
        on: 'Mutex.Lock',
        at: 'registry.go:37',
        ms: 2_000,
        until: { on: 'Mutex.Lock', at: 'registry.go:19' },
      };
      return withGo(NEWEST, cwd).record([fault], ['--repeat', '4'], 'go', 'test').out;
    });
    const { stdout } = withGo(NEWEST, SESSION).dsdebug('analyze', after, '--before', before);
    expect(stdout).toMatch(/Not exercised: .*another such operation/);
  });

  const LATE_SEND = `func TestSend(t *testing.T) { c := make(chan int, 1)
    go func() { c <- 1 }()
    time.Sleep(50 * time.Millisecond); close(c); time.Sleep(5 * time.Millisecond) }`;

  it('finds an order that must end just before the test does', () => {
    const { failures } = withGo(NEWEST, goModule({ 'a_test.go': LATE_SEND })).provoke([], 'go', 'test');
    expect(failures).toMatchObject([{ failure: 'TestSend: panic: send on closed channel' }]);
  });

  it.each([
    ['a failed test', ''],
    ['one beside a test that always fails', 'func TestBroken(t *testing.T) { t.Fatal("always") }\n'],
  ])('gives no all-clear if a pipe hides the status of %s', (_, other) => {
    const { provoke } = withGo(NEWEST, goModule({ 'a_test.go': other + LATE_SEND }));
    const { status, verdict } = provoke(['--max-runs', '40'], 'sh', '-c', 'go test | cat');
    expect([status, verdict]).toEqual([3, expect.stringContaining('exited with 0 although a test failed')]);
  });

  it('calls a loop that gives up waiting intolerant', () => {
    const cwd = goModule({
      'a_test.go': `func TestPoll(t *testing.T) { var table sync.Map
        go table.Store(1, 1)
        for end := time.Now().Add(500 * time.Millisecond); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
          if _, ok := table.Load(1); ok { return } }
        t.Fatal("never stored") }`,
    });
    const { failures, intolerant } = withGo(NEWEST, cwd).provoke([], 'go', 'test');
    expect([failures, intolerant]).toMatchObject([[], [{ timer: 'time.Sleep (a_test.go:4)' }]]);
  });

  it('advises -race if it finds nothing', () => {
    const { status, verdict } = withGo(NEWEST, SESSION, { FIXED: '1' }).provoke([], 'go', 'test');
    expect([status, verdict]).toEqual([0, expect.stringContaining('go test -race')]);
  });

  it('calls a timer that runs out intolerant, whatever the words of the failure', () => {
    const cwd = goModule({
      'a_test.go': `func TestReply(t *testing.T) { reply := make(chan int, 1)
        go func() { reply <- 1 }()
        select { case <-reply: case <-time.After(600 * time.Millisecond): t.Fatal("no reply") } }`,
    });
    const { failures, intolerant } = withGo(NEWEST, cwd).provoke([], 'go', 'test');
    expect([failures, intolerant]).toMatchObject([[], [{ timer: 'time.After 600 ms (a_test.go:4)' }]]);
  });

  it('proves the test of a suite alone, in its package', () => {
    const cwd = goModule({
      'a_test.go': 'func TestFine(t *testing.T) { c := make(chan int); go close(c); <-c }',
      'b/b_test.go': `func TestOther(t *testing.T) { var mu sync.Mutex; mu.Lock() }
        func TestSleeps(t *testing.T) { var mu sync.Mutex; done := false
          go func() { mu.Lock(); done = true; mu.Unlock() }()
          time.Sleep(200 * time.Millisecond)
          mu.Lock(); defer mu.Unlock(); if !done { t.Fatal("not done") } }`,
    });
    const { failures } = withGo(NEWEST, cwd).provoke(['--fails-with', 'not done'], 'go', 'test', './...');
    expect(failures).toMatchObject([
      {
        test: 'TestSleeps',
        command: expect.stringMatching(/-- go test -run '\^TestSleeps\$' example\.com\/app\/b$/),
      },
    ]);
  });
});
