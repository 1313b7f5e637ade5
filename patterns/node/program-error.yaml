id: program-error
title: Program error
status: stable
severity: medium
summary: An exception or fatal error that is new in the logs and that no other pattern explains.
aliases: [unexplained exception, new exception]
symptoms:
  - a new exception type appears in the logs
  - background thread died from an uncaught exception while the process stays up
  - stack trace that was never logged before
accounts:
  - Since noon the log has a null pointer exception that we have never seen before, and the service keeps running.
  - A scheduler thread threw an illegal state exception and ended. The process is up, but nothing is scheduled any more.
  - There is a Python traceback in the worker's log that ends in a key error in our own code.
  - One endpoint throws a type error, cannot read properties of undefined, and the stack trace points into the handler.
  - An index out of bounds exception is thrown in the compaction code, caught, logged, and thrown again on the next run.
  - The handler prints an unhandled promise rejection with a long stack trace. Last week's logs have no such exception.
  - A class cast exception appears in a background task. I cannot find the stack trace in any bug report.
  - An assertion error was logged with its stack trace, and the thread pool swallowed it.
  - We get a concurrent modification exception from an iterator in the metrics reporter, a few times an hour.
  - The recover middleware logs a nil pointer dereference with the goroutine's stack, and the server goes on.
  - Our exception tracker opened a new issue for an attribute error in the export job.
  - The innermost frame of the traceback is our parser, which raises a value error for an empty string.
  - A number format exception is the deepest cause, wrapped in two runtime exceptions.
  - The uncaught exception handler printed a stack overflow error from a recursive method.
  - Ruby raises a no method error for nil in one controller, and the backtrace is new to us.
  - A division by zero exception is thrown while the report is computed. The code path had never run in production.
  - An illegal argument exception from a library fills the error log, always with the same stack frames.
  - The timer task threw an unsupported operation exception once and was never run again.
  - I only have this stack trace. The exception is not documented, and I do not know which bug throws it.
  - A null reference exception is raised in an event handler of the .NET service and logged as unhandled.
expects:
  - the exception does not occur earlier in the logs, nor in those of a healthy run
  - work that passes through the throwing code fails or stops from then on
contradicts:
  - the same exception is logged as often while the system is healthy
  - its innermost cause names a peer, a disk or a limit that failed first
causes: []
confusable:
  - { pattern: faulty-release, tell: 'A faulty release throws on each instance after its restart, and not on instances without the change.' }
  - { pattern: poison-message, tell: 'A poison message throws for the same message or key at every retry, while other input is processed.' }
  - { pattern: cascading-failure, tell: 'If the innermost cause names another service, the error is a symptom of that service.' }
collect:
  - the first occurrence with its full stack trace, and the lines just before it
  - logs of a healthy run, to see whether the exception is normal there
  - the logs of any peer that the innermost cause names
mitigations:
  - read the innermost cause and the top application frame of the first occurrence
  - check what changed just before it (input, configuration, a release, a peer)
  - check that the thread or task that threw is still running, and restart the process if it is not
advice:
  lasting: read the innermost cause of the first error on <node>, and the lines just before it
  over:
    - read the innermost cause of the error on <node> at <time>, and the lines just before it
    - rerun the work that failed
findings:
  unexplained:
    score: { base: 0.4, fatal: 0.15 }
    title: 'new error on <node>: <error>'
    summary:
      - <writers> logged this error <count:count:time>, first at <time>, and no known pattern explains it.
      - It was thrown at <frame>.
      - The node that logs an error may not be its cause.
      - <others:count:other new error is:other new errors are> listed in changes.
verify:
  - the same operation succeeds and the exception is no longer logged
  - work that the exception left incomplete, and threads that it terminated
provoke: |
  # A background thread fails on a missing key; the process stays up.
  python3 -c 'import threading, time; threading.Thread(target=lambda: {}["size"]).start(); time.sleep(1); print("still up")'
  # Expected: a traceback that ends in KeyError, then "still up".
metrics: [exceptions by type and innermost frame, live threads of each pool]
alerts:
  - an exception type appears that was not logged in the last week. A new type is rare enough to be read by a person.
incidents:
  - { title: 'A stream processor stops for good after a null pointer exception', url: "https://github.com/camunda/camunda/issues/313", system: Zeebe }
  - { title: 'An unhandled exception ends the dispatcher thread of a worker that keeps running', url: "https://github.com/apache/spark/pull/18357", system: Apache Spark }
false_positives:
  - exceptions that a program logs and handles, such as a client that disconnects
  - interrupts during a shutdown
cases:
  fires:
    - symptoms: A new exception type appears in the logs, with a stack trace that was never logged before.
    - symptoms: A background thread died from an uncaught exception while the process stays up.
  quiet:
    - symptoms: Requests to the database are slow.
    - symptoms: Two nodes both act as the primary.
  confusable:
    - symptoms: The error rate rose with the rollout and fell with the rollback.
      expect: faulty-release
