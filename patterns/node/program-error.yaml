id: program-error
title: Program error
status: stable
severity: medium
summary: An exception or fatal error that is new in the logs and that no other pattern explains.
sign: a new exception that no other fault explains
aliases: [unexplained exception, new exception]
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
