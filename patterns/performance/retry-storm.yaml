id: retry-storm
title: Retry storm
status: stable
severity: critical
summary: Failures make clients retry, the retries add load, and the load causes more failures; it continues after the original fault is gone.
sign: failures cause retries, which multiply the load
aliases: [thundering herd, reconnect storm, retry amplification, metastable failure]
signals:
  - { signal: retry, from: client, weight: 3 }
  - { signal: overload, from: culprit, weight: 2 }
  - { signal: retries-exhausted, from: client, weight: 2 }
  - { signal: upstream-failed, from: client, weight: 1 }
  - { signal: request-failed, from: any, weight: 1 }
expects:
  - attempts per second rise to a multiple of the usual, at several layers
  - the called component rejects or times out although its own dependencies are fine
  - errors continue after the trigger is over
contradicts:
  - the number of attempts did not grow
  - the called component was down or paused for the whole time
causes: [cascading-failure, throughput-collapse, latency-spike, connection-exhaustion, message-duplication, message-delay]
confusable:
  - { pattern: cascading-failure, tell: 'If errors end as soon as the most downstream component recovers, retries were only a symptom.' }
  - { pattern: process-pause, tell: 'Retries against a paused process are a consequence of the pause.' }
  - { pattern: thundering-herd, tell: 'In a thundering herd many clients act once at the same time; in a retry storm each acts many times.' }
  - { pattern: metastable-failure, tell: 'If the overload persists after trigger and retries are both gone, something else sustains it (cold caches, a backlog, lost capacity).' }
collect:
  - attempts versus distinct requests, by layer
  - retry settings (count, backoff, jitter) of every caller
  - capacity limit of the component that rejects
mitigations:
  - reduce retries (disable them, open circuit breakers) or shed load at the edge until the queue is empty
  - restore traffic gradually
  - retry in one layer only, with exponential backoff, jitter and a retry budget
  - reject early and cheaply when overloaded
advice:
  lasting: reduce retries to <node> (disable them, open circuit breakers) or shed load at the edge until the queue is empty
  over:
    - 'find why calls to <node> failed at <time>, and how many layers retry them: the next brief failure will restart the storm'
    - retry in one layer only, with exponential backoff, jitter and a retry budget
    - reject early and cheaply when overloaded
verify:
  - attempts per request are back near one, and stay there when a dependency failure is injected
  - 'a higher error rate at the edge, since fewer retries expose brief faults to users'
provoke: |
  // A server for 100 requests/s, users at 80/s, three attempts at each of two layers, almost no backoff.
  let up = true, tokens = 100, attempts = 0, good = 0, bad = 0;
  setInterval(() => { tokens = Math.min(tokens + 10, 100); }, 100);
  const server = async () => { if (!up || tokens-- <= 0) throw new Error('overloaded'); };   // refusing costs, too
  const withRetries = async (call) => {
    for (let i = 1; ; i++) { attempts++; try { return await call(); } catch (error) { if (i === 3) throw error; await sleep(100); } }
  };
  const user = () => withRetries(() => withRetries(server)).then(() => good++, () => bad++);
  setInterval(user, 1000 / 80);
  setTimeout(() => { up = false; }, 5000); setTimeout(() => { up = true; tokens = 0; }, 10_000);
  setInterval(() => { console.log({ up, attempts, good, bad }); attempts = good = bad = 0; }, 1000);
  // Expected: about 150 attempts and 75 good a second; in the outage 900 attempts; after it still 900
  // attempts and none good, though the server is up. With one attempt per user it recovers immediately.
fault:
  inject:
    - action: pause
      what: "the server at a request (target: the server), for several of its clients' timeouts"
  scenario: send requests from many clients at a steady rate
  assert: the attempts for each request stay within the retry budget
metrics: [attempts per distinct request, 'retries per second (Envoy: upstream_rq_retry, upstream_rq_retry_overflow)', rejected requests, goodput]
alerts:
  - retries are more than 20% of all requests of a caller for two minutes. A healthy service retries only a few percent.
  - attempts rise while successes fall. Any other overload shows only one of the two.
incidents:
  - { title: 'Ten more attempts of one slow deletion queue behind its locks and turn it into an outage', url: "https://github.com/inngest/website/pull/1912", system: Inngest and PostgreSQL }
  - { title: 'The API server answers 429 and thousands of nodes go on sending', url: "https://github.com/kubernetes/client-go/issues/222", system: Kubernetes }
  - { title: 'Retrying logic can prevent an overloaded service from recovering', url: "https://github.com/googleapis/gax-java/issues/591", system: gax-java }
references:
  - { title: 'Retry statistics of Envoy and what they mean', url: "https://www.netdata.cloud/guides/envoy/envoy-upstream-rq-retry-overflow/" }
  - { title: 'Metastable failures in distributed systems, taken up as test cases', url: "https://github.com/SREGym/SREGym/issues/240" }
false_positives:
  - a single client that retries against a healthy service
cases:
  fires:
    - symptoms: After a short outage all clients reconnected at once and their retries kept the server overloaded.
    - symptoms: Failed requests are retried immediately, without backoff, so the overloaded backend gets even more load.
  quiet:
    - symptoms: A request failed once, was repeated after a pause and was answered.
    - symptoms: The message was redelivered.
  confusable:
    - symptoms: One backend failed, its load took down the next, and one after another all of them fell.
      expect: cascading-failure
