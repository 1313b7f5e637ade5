id: message-delay
title: Message delay
status: stable
severity: medium
role: symptom
summary: Messages arrive, but much later than they were sent.
aliases: [delivery delay, consumer lag, backlog]
symptoms:
  - messages arrive seconds or minutes late
  - consumer lag grows
  - slow consumer
  - deliveries delayed by seconds
  - consumers do not get messages for minutes
  - slow consumers are disconnected
  - backlog builds up
  - write deadline exceeded towards a client
  - queue drains slowly
  - messages are delivered late
  - event arrives hours after it was sent
  - consumer lag keeps growing
  - consumer is too slow and falls behind
  - delivery stalls for a minute and then all come at once
  - queue backlog grows faster than it drains
  - messages stay pending until a restart
  - watch events arrive late
  - notification is late by minutes
  - subscriber receives nothing for a while and then a burst
  - queue is not assigned to any consumer and the backlog grows
  - backlog grows after a restart
  - pending messages pile up
  - events show up only after a restart of the consumer
  - delivery is paused for minutes
  - slow subscriber holds back the others
  - consumer stops fetching and lags behind
  - updates reach other clients after a long time
  - lag of a partition grows
  - propagation to other regions takes minutes
  - scheduled tasks start late
  - stream falls behind its source
  - mails go out hours after they were queued
  - messages need several seconds from one client to the other
  - notifications come in late, then all together
  - events show up in the dashboard half an hour late
  - chat is laggy since we run several instances
  - everything arrives but long after it was sent
  - the backlog in the topic grows and consumers are hours behind
  - sensor values reach the server with minutes of delay
  - last message stays in the buffer until another one is sent
  - webhooks are called much later than the event
  - subscriber gets a burst after minutes of silence
  - time between publish and receive has risen from milliseconds to ten seconds
  - reminders fire late
  - queue latency alert
  - slow consumer holds back everyone else on the channel
  - it takes ages until a command reaches the device
  - consumer lag is at several million and rising
  - a message sits in the queue for twenty minutes although workers are free
  - fetch waits until its timeout although there are records
  - push notifications are delivered in batches with long breaks
  - end-to-end latency of the stream is minutes
  - messages are held back until the slow consumer has been cut off
  - delayed delivery after the broker was restarted
  - event is handled long after it was raised
  - alerts arrive an hour after the fact
  - replication of topics to the other cluster takes hours
accounts:
  - Push notifications arrive two hours late, all in one go.
  - The events do get here, just much later than they were sent.
  - My consumer is a million records behind and what it handles is from yesterday.
  - The e-mail with the code comes when the code has already run out.
  - It takes minutes from publishing until the subscriber gets it, though both are idle.
  - Sensor readings arrive in clumps instead of one per second.
  - Chat messages show up with a delay that grows during the day.
  - The queue has a backlog and new orders are processed in the evening.
  - A small packet is held back for 40 ms each time, since the other side waits before it confirms.
  - Alerts reached the phone long after the incident was over.
  - The stream stops for a while and then catches up with a burst.
  - Scheduled jobs start later and later, today it was twenty minutes.
  - Changes in one region are seen in the other after five minutes instead of a second.
  - The agent reads its inbox only every hour, so replies come when nobody needs them.
  - Consumer lag grows by thousands per minute; at the moment we are six hours behind.
  - 'Nagle and delayed ack: every small request takes 40 ms longer.'
  - Webhooks reach us with a delay of up to an hour on Mondays.
  - Messages stay in the outbox table until the poller wakes up, which it does only every five minutes.
  - Jobs wait in the queue for twenty minutes before a worker begins with them, although each takes only a second.
  - The linger and batch settings keep a single event back until more come.
  - The stream processor emits the window only when the next event arrives, so the last result is always late.
  - We send a push at nine, some people get it at noon.
  - Delivery is slow as there's one consumer and a hundred thousand unread items.
  - SMS with the code takes ten minutes.
  - Notifications from the database arrive in bundles instead of immediately.
  - The agent's answer to a question came when the matter had long been settled.
  - Telemetry is buffered on the gateway and shows up in the cloud much later.
  - It comes, but hours later.
  - The consumer can't keep pace and is further behind every day.
  - Nothing for a minute, then everything together.
  - The alarm was late.
  - What I send now is read this evening.
  - It sits in the outbox until somebody triggers it.
  - The queue grows and grows, so new entries wait longer and longer.
  - The reminder for nine o'clock came at eleven.
  - Half an hour passes between the order and its confirmation.
  - I'm about to give a talk, need a new password, and the mail arrives ten minutes later, when the talk has begun.
  - I had already created a second account when the "forgot password" mail for the first one was finally in my inbox.
  - The test mail from the settings comes at once. The one for a lost password takes about fifteen minutes.
  - This morning I got a pile of notifications about bookings that I'd handled yesterday.
  - By the time the mail with the reset link gets here, the link is no longer valid.
  - Mails through my alias take up to four hours. They do come, but the login codes in them are useless.
  - We thought that the reset mails weren't sent at all. They are; you just have to wait for a very long time.
  - Some of my users get the push hours later, or only when they open the app. For most of them it's there at once.
  - When we notify everyone at the same time, those at the end of the list get it a quarter of an hour after it's been marked as delivered.
  - My phone rings for a chat message that I answered at the computer this morning.
  - I put the app into the background and have a colleague write to me. His messages are all there when I look, but the phone reports them much later.
  - I sent my friend three messages, one by one. For minutes nothing, then his phone showed all three in the same second.
  - The reminder to drink comes every fifteen minutes. If the phone has been lying around, I get six of them as soon as I pick it up.
  - Our alarms go to a channel, a hundred an hour. What my phone displays is always what happened an hour ago, and that goes on half the night.
  - Somebody replies to my comment, and I hear of it half an hour later together with five others.
  - A message from 9:12 was announced on my phone at 13:40. It has an excellent connection.
  - Four hours between sending and arriving. Our users are told in the evening that their lunch is ready.
  - The errors themselves are shown at once, but the statistics about them are from this morning and fall behind by the hour.
  - One of the internal queues grows by a few thousand an hour and never shrinks, and its reader is running.
  - The first message needs 80 seconds to its processor, the second one 150, and the third even longer, on an idle machine.
  - Since the update it takes more than thirty seconds from pressing the switch until the lamp hears of it.
  - My device has four inputs. If they all change at once, I'm told of the last one after four seconds.
  - The light goes on immediately, but the house control still displays it as off for five seconds.
  - Values from the thermometer are here quickly, yet what I send to the relay is carried out five to ten seconds later, sometimes.
  - I walk past the motion sensor, and the light goes on when I'm already out of the hall. With the previous version that was instant.
  - With a single sender everything's there immediately. With a hundred of them my subscriber is 15 seconds behind, and each message has only thirty bytes.
  - I tap on "close curtains" and they may move at once or after fifteen seconds, it's a lottery.
  - After I've pressed the button ten times or so nothing happens for a while, and then the lamp goes on and off on its own until it has caught up.
  - 'I logged it: the command was published at :04 and the socket clicked at :11. The air is free and the server is idle.'
  - The mails about new posts should go out every five minutes. We got them the next day.
  - A note that I wrote in the afternoon is to be mailed at nine in the evening. It came at 22:22.
  - Forty mails with wrong addresses are tried again and again first, so a real ticket's mail leaves a quarter of an hour late.
  - I let the program send an application at eight in the morning. The employer got it in the afternoon.
  - Our letter of appointment was accepted by the service within a second, and the veteran had it on his phone more than four hours later.
  - Most of the forms reach our sales people at once, but some only after 45 minutes, behind the rebuilding of the search index.
  - The queue is empty and the worker has nothing to do, and still it takes more than a minute until the job that I've added starts.
  - I create a job without any delay, and it's put among the delayed ones and starts when it pleases.
  - There are two machines just waiting for work, and each job waits between one and three seconds for them.
  - Teachers who register stare at "we've sent you a code" for half a minute before the mail is even handed over.
  - Turning a picture takes milliseconds. Our users sometimes wait five minutes to see it turned.
signals:
  - { signal: message-delayed, from: any, weight: 3 }
  - { signal: slow-operation, from: any, weight: 2 }
  - { signal: overload, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
expects:
  - the time between send and receive of the same message grows
  - messages accumulate in one place (queue, consumer buffer, unacknowledged set)
contradicts:
  - clocks of sender and receiver differ by the same amount
  - the messages never arrive
causes: [latency-spike, message-reordering, retry-storm]
confusable:
  - { pattern: message-loss, tell: 'Lost messages never arrive.' }
  - { pattern: clock-skew, tell: 'A constant offset that is positive in one direction and negative in the other is clock skew.' }
  - { pattern: replication-lag, tell: 'If replicas are behind rather than messages, it is replication lag.' }
  - { pattern: process-pause, tell: "If a burst follows a gap in the consumer's own log, the consumer was paused." }
  - { pattern: hot-spot, tell: 'If only one partition is delayed, that partition is hot.' }
collect:
  - send and receive times of the same messages
  - queue depth and consumer rate
  - messages delivered and not yet acknowledged, per consumer, with the prefetch limit
mitigations:
  - find the hop where messages wait (broker queue, consumer, network)
  - add consumers or speed up the handler
  - lower the prefetch, so that one slow consumer does not hold messages that others could take
  - drop or expire what is too old to matter
advice:
  lasting: find the hop where messages wait on their way to <node> (broker queue, consumer, network)
  over:
    - find where messages waited from <time> on (queue depth, the handling times of <node>), and whether any arrived too late to be useful
    - add consumers or speed up the handler
    - drop or expire what is too old to matter
findings:
  late-arrivals:
    score: { base: 0.2, delay: 0.15, sustained: 0.25, oneSender: 0.1, betweenPeers: -0.3, requestIds: -0.15, slowReceiver: -0.4, reordered: -0.15, duringMaintenance: -0.3 }
    title: messages from <from> reach <receiver> late
    summary:
      - <during>, <count:count:message> took about <late:duration> from <from> to <receiver>, measured between lines with the same ID. Normally they take <usual:duration>.
      - <oneSender?>Messages from another sender arrived on time.
    against:
      betweenPeers: sender and receiver are members of one cluster, so this is probably replication traffic
      slowReceiver: the processing time of the receiver accounts for much of the delay
      duringMaintenance: a node was being started or stopped on purpose at the time
  backlog:
    score: { base: 0.5, longWait: 0.15, slowerHandler: -0.15, absorbedBurst: -0.35, logEndsEarly: -0.1, duringMaintenance: -0.4 }
    title:
      - <isFlood?>messages arrived faster than <node> could process them
      - a message backlog built up for <node>
    summary:
      - <during>, <senders> sent <rate> messages/s (<usualRate> before), and <node> processed <done> in total, versus <expected> expected at its earlier rate.
      - About <depth:count:message> queued up, the oldest waiting <wait:duration> (normally <usualWait:duration>).
      - The backlog drained by <drained:time>.
      - <logEndsEarly?>The log of <node> ends early. A log that was collected before the others looks the same, so collect it again.
    advice:
      lasting: <isFlood?>find why traffic to <node> rose at <time>, and throttle the sender or add instances
      over: <isFlood?>find why traffic to <node> rose at <time>, and throttle the sender or add instances
  reported:
    score: { base: 0.42, repeats: 0.2, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.35, duringMaintenance: -0.3 }
    title: messages reach <node> late
    summary: <lines>.
verify:
  - the age of the oldest message is back at its usual value and stays there at peak load
  - more downstream load from faster consumers; changes in ordering and prefetch
provoke: |
  # Redis streams: the producer is fast, the one consumer takes a message every half second.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r XGROUP CREATE jobs g 0 MKSTREAM
  for n in $(seq 50); do r XADD jobs '*' n $n; done >/dev/null
  for n in $(seq 6); do
    id=$(r XREADGROUP GROUP g slow COUNT 1 STREAMS jobs '>' | sed -n 2p)
    echo "late by $(( $(date +%s%3N) - ${id%-*} )) ms, waiting: $(r XINFO GROUPS jobs | tail -1)"
    sleep 0.5; r XACK jobs g $id >/dev/null
  done
  r SHUTDOWN NOSAVE
  # Expected: each message is later than the one before, although none is lost. With a second consumer the
  # delay grows half as fast.
metrics:
  - age of the oldest message, and end-to-end delay, 99th percentile
  - Kafka records-lag-max per consumer
  - rabbitmq_queue_messages_ready, rabbitmq_queue_messages_unacked per queue
  - rate of consumption versus rate of publishing
alerts:
  - the oldest message is older than the receiver can tolerate; alert on age, since the same depth is seconds for one queue and hours for another
  - the backlog grows for 15 minutes in a row; a burst drains by then, a capacity shortage does not
incidents:
  - { title: 'Messages handled two minutes late although the queue looks empty; the consumer had prefetched them', url: "https://github.com/celery/py-amqp/issues/290", system: RabbitMQ }
  - { title: 'Message consumed three days after it was published; a consumer that held it without an acknowledgement is suspected', url: "https://github.com/rabbitmq/rabbitmq-server/issues/13829", system: RabbitMQ }
  - { title: 'Delayed messages arrive an hour or a day after their time when there are many', url: "https://github.com/apache/pulsar/issues/18399", system: Pulsar }
references:
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
false_positives:
  - messages with a delivery time set deliberately
  - a batch consumer that runs once an hour by design
cases:
  fires:
    - symptoms: Notifications arrive minutes late and the consumer lag keeps growing.
    - symptoms: The backlog of the queue builds up; consumers get the events only half an hour after they were sent.
  quiet:
    - symptoms: Some messages never arrive.
    - symptoms: The leader changed twice.
  confusable:
    - symptoms: Messages that were published and acknowledged never reach any consumer.
      expect: message-loss
