id: retry-storm
title: Retry storm
status: stable
severity: critical
summary: Failures make clients retry, the retries add load, and the load causes more failures; it continues after the original fault is gone.
aliases: [thundering herd, reconnect storm, retry amplification, metastable failure]
symptoms:
  - requests multiplied after a short failure
  - retries keep the service overloaded
  - all clients reconnect at once
  - service cannot recover under the load of retries
  - clients reconnect together after a restart
  - reconnects come in synchronised waves
  - retries without delay overload the callee
  - everyone retries at once while the server is down
  - backoff without jitter
  - server falls over again under the rush of reconnects
  - all clients retry at the same moment
  - clients reconnect at the same time and overload the server
  - retries without jitter
  - exponential backoff without randomness
  - failed requests are retried at once and add load
  - everyone reconnects after the restart and takes the server down again
  - failed requests are all sent again together
  - retries multiply the load
  - reconnect storm
  - thundering herd
  - retries add load to a server that is overloaded already
  - retry loop without delay hammers the server
  - clients retry without any pause
  - thousands of clients return together and swamp the server
  - reconnects pile up after an outage
  - all agents reconnect after a restart of the server
  - clients hammer the server while it starts
  - retries come without any pause
  - reconnect loop without backoff
  - thousands of requests are repeated at once
  - queue of retries grows faster than it is served
  - cache expires for all at the same time
  - requests are retried at several layers
  - polling clients overload the server after recovery
  - synchronised timers hit the server together
  - failing calls are repeated immediately
  - after the restart all clients came back in the same second and the server went down again
  - every client tries again at exactly the same interval
  - the server cannot get up because everybody is knocking
  - failed calls are repeated immediately and make it worse
  - hundreds of browser tabs reconnect together after a deploy
  - users lose their connection and all return at once
  - the client reconnects in a tight loop
  - no random delay between attempts, so they hit in waves
  - traffic is three times the normal since each layer tries again
  - devices reconnect simultaneously after a network outage
  - the load after the outage is higher than before it
  - a fixed delay of one second for all clients
  - our own retries are a denial of service
  - when the proxy restarts thousands of websockets are opened at one moment
  - backend is hammered by repeats of requests that had timed out
  - thundering herd of reconnecting agents
  - reconnect attempts every second from every device
  - retries in lockstep
  - after the recovery the server is flooded with repeated requests
  - nested retries multiply one failure
  - client retries forever without delay
  - cache expires and all requests go to the database together
  - mass reconnect after the broker came back
  - same retry interval for everybody
accounts:
  - Each failed request is sent again at once, ten times, and so a small error became a flood.
  - The clients don't wait between their attempts and hammer the server that is already down.
  - Three layers with three retries each make 27 calls out of one.
  - A broken connection leads to thousands of reconnects per second.
  - There is no backoff, so the log is full of the same attempt every few milliseconds.
  - The number of requests went up fivefold when the errors started, with no more users than before.
  - The SDK repeats everything that times out, which makes even more time out.
  - 'Our own services attack us: all of them retry until the database is dead.'
  - The agent calls the rate limited API over and over and gets 429 each time.
  - Failed jobs are put back immediately and eat all the workers.
  - The device tries to register in a tight loop.
  - We were banned by the provider since our client did not stop asking.
  - One timeout produces a wave of repeated calls.
  - The mobile app retries without a pause when it gets a 500, and so we had ten times the normal traffic.
  - Reconnecting in 0 ms... Reconnecting in 0 ms... The log has grown to 30 GB.
  - The gateway retries three times, the service behind it three times and the driver three times.
  - The server tells us to slow down and our client answers with more requests.
  - A hundred workers poll the failed service in a tight loop.
  - Failed webhooks are retried immediately and without limit, it looks like a denial of service.
  - Controllers requeue at once on each error and overload the API server.
  - Our client ignores Retry-After.
  - The timeout is shorter than the answer takes, so every request is sent five times and the server does the work five times.
  - When the broker was away for a moment, the clients' attempts to reconnect kept it from starting.
  - The failed job goes straight back to the queue and is tried hundreds of times per minute.
  - 'Exponential backoff would help: right now everyone asks again every 100 ms.'
  - The agent gets a rate limit error and simply repeats the call until its budget is used up.
  - The number of calls to the login server exploded after it began to answer slowly.
  - Every failure leads to ten new attempts.
  - The clients don't give up and make it worse.
  - The server has no chance to recover, as it's bombarded with repeated calls.
  - It tries again without any pause.
  - The errors multiply the traffic.
  - I went to a wrong page of the dashboard, and from my one laptop there was enough traffic for the people who run the servers to notice.
  - The backup tool asks for fifty files a second, and it goes on at that speed when the store answers "slow down".
  - The broker was away for two minutes last night. Since it's been back, my bridge has logged in dozens of times per minute.
  - Our sensors in the field get thrown out right after a successful login, and then knock again without any pause, hundreds of times, until the battery is flat.
  - 640 MB of log since yesterday, nearly all of it "connecting", though the local broker was never down.
  - I restart my broker at home and the phone app calls it once a second instead of once a minute, until it's put on the blacklist, and even then it doesn't stop.
  - If the solar logger drops the line, the library attacks my little proxy with hundreds of connects before its time limit ends.
  - A light switch that can't log in tries anew in each turn of its main loop, and we have forty of them on the same broker.
  - The log says that it waits longer after each failed login, but the timestamps show twelve attempts directly one after the other.
  - My assistant was to delete a file that isn't there. It tried eleven times in the same way, and then its allowance for the day was gone.
  - It reads a file that is too big, gets an error, reads it again, gets the same error. I came back from lunch to a large bill.
  - The weather tool was broken, so each question led to four identical calls with four full stack traces, and the partner's service got slower still.
  - The chat network refuses our bot's message and the bot sends it again, ninety times in a row for each message.
  - The code host's answer was cut off, so the helper asked for nearly the same again and again and had no calls left to post its report.
  - Of 127 calls in that session just three worked, the others were the same failed attempt once more.
  - Two build resources have a field that the old operator can't read. It has tried to process them without end since the deployment, many times a second.
  - 'The policy controller writes ten million audit lines a day: it tries to create the same three resources five times a second and is told each time that they exist.'
  - If the next verse can't be loaded, the recording page asks for it again at once, thousands of times; our back end was down within minutes.
  - The web page says "connecting" and reloads itself every two seconds, and each reload is another 500 in the server's log. It has been at it all night.
  - I opened the calendar on the train with bad reception, and the tab sent so many requests that a colleague asked me what I was doing.
  - An empty answer from the translation server makes the page send the same request again without pause until the tab is closed.
  - When the search server gets slow the page doesn't wait for its first question to be answered and sends the next, and the next, so it gets slower still.
  - I refreshed the page during a log search. It gets an error, asks again, gets an error; the network tab scrolls faster than I can read.
  - The text search failed once with a 500, and my browser has repeated it ever since, the fan is roaring.
  - The back end was switched off on purpose, yet dashboards all over the office kept knocking until someone reloaded them by hand.
  - Posting a comment takes four seconds on our server, the library gives up after three and posts it anew, three times each, so the server is busier than ever.
  - The heating provider had an outage, and each home of its customers went on calling at full rate; now it threatens to shut out the whole integration.
  - Our game proxies can't reach their control server and ask for it every half second, each of them, for as long as it's away.
  - The collector starts before the server that it needs. Until that one is up it fills the log with one failed attempt after the other.
  - The radio station's API crashed at night, and by the morning its player had written eight gigabytes of 503s.
  - The relay told one of my agents to slow down. It answers with up to forty further attempts a second, and so it's never let in again, though curl from the same machine works.
  - The server says that I should wait for several minutes, and the tool asks again at once, until the month's allowance is gone.
  - Our site build asked for too many pages at once, and the client has been repeating the refused ones without end; the console is a wall of errors.
  - The archive of album covers refuses us since all its users together ask too much, and each refusal makes our page ask again.
  - One account has run out of credit. The proxy tries it again every minute with each waiting request, and they all come back refused.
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
findings:
  retries:
    score:
      base: 0.3
      rate: 0.12
      retries: 0.33
      rejections: 0.05
      loadRose: 0.15
      severalCallers: 0.07
      unreachable: -0.35
    title: retries multiplied the load on <node>
    summary: <during>, <reporters> logged <rate> retries and rejections per second.
    against:
      unreachable: the retries did not reach the server
      no-retries: no line reports a retry
  no-backoff:
    score: { base: 0.45, rate: 0.1 }
    title: <node> retries without backoff
    summary:
      - <during>, <node> logged <rate> failed calls per second and <factor> times as many lines as normal, which suggests that it retries the same requests.
      - The calls went to <affected>.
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
