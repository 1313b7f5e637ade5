/**
 * What runtimes printed when small programs crashed, with the text that says why. Folders are renamed and the last
 * frames removed.
 */
export const CRASH_REPORTS: [runtime: string, report: string, why: string][] = [
  [
    'Python',
    `Traceback (most recent call last):
  File "/app/a.py", line 2, in <module>
    serve()
  File "/app/a.py", line 1, in serve
    def serve(): return {}['currency']
                        ~~^^^^^^^^^^^^
KeyError: 'currency'`,
    "KeyError: 'currency'",
  ],
  [
    'Python, with a custom exception class',
    `Traceback (most recent call last):
  File "/app/c.py", line 2, in <module>
    raise Boom('bad currency')
Boom: bad currency`,
    'Boom: bad currency',
  ],
  [
    'Python, with a cause',
    `Traceback (most recent call last):
  File "/app/b.py", line 3, in main
    try: int('x')
         ^^^^^^^^
ValueError: invalid literal for int() with base 10: 'x'

The above exception was the direct cause of the following exception:

Traceback (most recent call last):
  File "/app/b.py", line 5, in <module>
    asyncio.run(main())
  File "/usr/lib/python3.11/asyncio/runners.py", line 190, in run
    return runner.run(main)
           ^^^^^^^^^^^^^^^^
  File "/usr/lib/python3.11/asyncio/runners.py", line 118, in run
    return self._loop.run_until_complete(task)
           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
  File "/usr/lib/python3.11/asyncio/base_events.py", line 653, in run_until_complete
    return future.result()
           ^^^^^^^^^^^^^^^
  File "/app/b.py", line 4, in main
    except ValueError as e: raise RuntimeError('bad currency') from e
                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
RuntimeError: bad currency`,
    'RuntimeError: bad currency',
  ],
  [
    'Python, in a task group',
    `  + Exception Group Traceback (most recent call last):
  |   File "/app/d.py", line 5, in <module>
  |     asyncio.run(main())
  |   File "/usr/lib/python3.11/asyncio/runners.py", line 190, in run
  |     return runner.run(main)
  |            ^^^^^^^^^^^^^^^^
  |   File "/usr/lib/python3.11/asyncio/runners.py", line 118, in run
  |     return self._loop.run_until_complete(task)
  |            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
  |   File "/usr/lib/python3.11/asyncio/base_events.py", line 653, in run_until_complete
  |     return future.result()
  |            ^^^^^^^^^^^^^^^
  |   File "/app/d.py", line 4, in main
  |     async with asyncio.TaskGroup() as g: g.create_task(f())
  |   File "/usr/lib/python3.11/asyncio/taskgroups.py", line 145, in __aexit__
  |     raise me from None
  | ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)
  +-+---------------- 1 ----------------
    | Traceback (most recent call last):
    |   File "/app/d.py", line 2, in f
    |     async def f(): raise ValueError('bad currency')
    |                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
    | ValueError: bad currency
    +------------------------------------`,
    'ValueError: bad currency',
  ],
  [
    "Python's fault handler",
    `Fatal Python error: Segmentation fault

Current thread 0x00007ff485dddb80 (most recent call first):
  File "/usr/lib/python3.11/ctypes/__init__.py", line 519 in string_at
  File "/app/e.py", line 1 in <module>`,
    'Segmentation fault',
  ],
  [
    'Node.js',
    `/app/a.js:1
setTimeout(()=>{const o=undefined; o.currency},1)
                                     ^

TypeError: Cannot read properties of undefined (reading 'currency')
    at Timeout._onTimeout (/app/a.js:1:38)
    at listOnTimeout (node:internal/timers:581:17)
    at process.processTimers (node:internal/timers:519:7)

Node.js v20.20.2`,
    'TypeError: Cannot read',
  ],
  [
    'Java',
    `Exception in thread "main" java.lang.IllegalStateException: bad currency
	at A.main(A.java:1)
Caused by: java.lang.NumberFormatException: For input string: "x"
	at java.base/java.lang.NumberFormatException.forInputString(NumberFormatException.java:67)
	at java.base/java.lang.Integer.parseInt(Integer.java:668)
	at java.base/java.lang.Integer.parseInt(Integer.java:786)
	at A.main(A.java:1)`,
    'bad currency',
  ],
  [
    'Rust',
    `thread 'main' (16144) panicked at r.rs:1:35:
bad currency
stack backtrace:
   0: __rustc::rust_begin_unwind
             at /rustc/59807616e1fa2540724bfbac14d7976d7e4a3860/library/std/src/panicking.rs:689:5
   1: core::panicking::panic_fmt`,
    'bad currency',
  ],
];
