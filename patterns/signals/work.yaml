- signal: retry
  summary: An operation is retried.
  tone: bad
  about: self
  phrases:
    any:
      - '{retrying|reconnecting|"maxRetries":<n>|re-trying|re-connecting}'
      - 'will retry'
      - 'scheduled retry'
      - 'retry attempt'
      - 'reconnect attempt'
      - 'retry <n> of'
      - 'retry #<n>'
      - 'retry in <ms>'
      - 'retry after <ms>'
      - 'retries left'
      - 'tries left'
      - 'retries remaining'
      - 'attempts remaining'
      - 'attempt <n> of <n>'
      - 'attempt <n> failed'
      - 'attempt #<n> failed'
      - 'trying again'
      - 'try again in'
      - 'will try again'
      - 'backing off'
      - 'reconnecting in'
      - 'attempting to reconnect'
      - 'attempting to recover'
      - 'attempting to re-establish'
      - 'will reconnect'
      - 'attempting reconnect'
      - 'rescheduled for retry'
      - 'retryable error'
      - 'retry attempts left'
      - 'retrying after'
      - 'trying to reconnect'
      - 'trying to re-establish'
      - 'will try to reconnect'
      - '"{willRetry|will_retry|retrying}":true'
      - '{willRetry|will_retry|retrying}=true'
      - 'failed ... {max_attempts|maxAttempts|max_retries}=<n>'
      - 'failed ... attempt <n>/<n>'
      - 'attempt <n>/<n> failed'
      - 'starting over'
      - '{retransmit|retransmission} <n> of'
      - 'retransmitting {request|message}'
    redis:
      - 'Reconnecting to {MASTER|PRIMARY}'
    kafka:
      - 'Got error produce response with correlation id <n> on topic-partition <any>, retrying (<n> attempts left)'
      - 'attempts left'
    python:
      - 'Retrying (Retry(total=<n>'
      - 'after connection broken by'
    aws:
      - 'Retry needed'
    hadoop:
      - 'Retrying connect to server: <any> Already tried <n> time(s)'
    spark:
      - 'Retrying fetch'
    rabbitmq:
      - 'Will retry after a delay of <ms>'
    nomad:
      - 'retrying in <ms>'
    kubernetes:
      - 'requeuing'
  unless:
    - 'Client was shutdown before response was read'
    - 'no retry'
    - 'not retrying'
    - 'retry.backoff'
    - 'retries left: 0'
    - '9 retries left'
  cases:
    says:
      - '{"level":"warn","attempt":2,"maxRetries":3,"err":{"message":"inventory answered 503"},"msg":"retrying"}'
      - '2026-11-22 16:53:10,010 WARNING: Retrying (Retry(total=1, connect=None)) after connection broken by ''ConnectTimeoutError'''
    silent:
      - 'client configured with retry.backoff.ms = 100, retries = 5'
      - 'request completed'

- signal: retries-exhausted
  summary: An operation failed after all its retries.
  tone: bad
  about: self
  phrases:
    any:
      - 'max retries exceeded'
      - 'maximum retries exceeded'
      - 'maximum number of retries'
      - 'max retries reached'
      - 'max attempts reached'
      - 'max attempts exceeded'
      - 'maximum attempts'
      - 'retries exhausted'
      - 'retry limit exceeded'
      - 'retry limit reached'
      - 'retry attempts exhausted'
      - 'retry budget exhausted'
      - 'exhausted all retries'
      - 'exhausted retries'
      - 'exceeded max retries'
      - 'exceeded retry limit'
      - 'exceeded retry deadline'
      - 'all retries failed'
      - 'all attempts failed'
      - 'no more retries'
      - 'no retries left'
      - 'out of retries'
      - 'failed [<n>] consecutive checks'
      - 'failed <n> consecutive {checks|probes|pings|heartbeats|attempts}'
      - 'giving up'
      - 'gave up'
      - 'given up'
      - 'failed after <n> retries'
      - 'failed after <n> attempts'
      - 'failed after <n> tries'
      - 'after <n> retries'
      - 'after <n> attempts'
      - 'too many retries'
      - '{RetryError|RetriesExhaustedException|MaxRetriesExceeded|MaxRetryError|RetryExhausted|maxRetriesPerRequest|dead-lettered}'
      - 'Reached the max retries per request limit'
      - 'moved to dead letter'
      - 'sent to dead letter'
      - 'sending to dead letter'
      - 'sending to DLQ'
      - 'max <n> retries exceeded'
    flink:
      - 'Exceeded checkpoint tolerable failure threshold'
      - 'Recovery is suppressed by'
  unless:
    - 'giving up ownership'
    - 'giving up leadership'
    - 'succeeded after'
    # Python's requests logs this for every failed call, even without retries.
    - 'max retries exceeded with url'
  cases:
    says:
      - 'POST /pay: max retries exceeded, order dropped'
      - '{"level":"error","msg":"event dropped after 4 attempts"}'
      - 'ERROR: ''Exceeded retry deadline'''
      - 'org.apache.flink.util.FlinkRuntimeException: Exceeded checkpoint tolerable failure threshold.'
      - 'JobExecutionFailed(''max 8 retries exceeded'')'
    silent:
      - 'HTTPConnectionPool(host=''10.0.0.4'', port=2379): Max retries exceeded with url: /v3/cluster/member'
      - 'retry attempt 1 of 5'
      - 'max retries = 3'
      - 'max 8 retries configured'

- signal: unreadable-data
  summary: A message, record or field cannot be parsed.
  tone: bad
  about: self
  phrases:
    any:
      - '{failed to|cannot|could not|unable to} {parse|decode|deserialize|deserialise|unmarshal|unpickle}'
      - 'error {parsing|decoding|deserializing|unmarshalling|unmarshaling|unpickling}'
      - '{malformed|unparseable|unparsable|undecodable|unreadable} {message|record|event|payload|document|body|field|row|value|json|entry|frame}'
      - 'invalid {payload|json|message format|message body|record format|utf-8|character|byte sequence}'
      - '{JSONDecodeError|SerializationException|DeserializationException|DeserializationError|JsonParseException|JsonMappingException|InvalidFormatException|UnicodeDecodeError|DecodeError|MessageConversionException|AvroRuntimeException|SchemaValidationError|JSONSyntaxError|MismatchedInputException|NumberFormatException|DateTimeParseException|DateTimeException}'
      - 'SyntaxError: Unexpected token'
      - 'Unexpected token ... in JSON'
      - '{in|after} JSON at position <n>'
      - 'Unexpected end of JSON input'
      - 'is not valid JSON'
      - 'does not match {the|its} schema'
      - 'schema validation failed'
      - 'invalid <any> {payload|event}'
      - '{message|event|payload} {validation failed|failed validation}'
      - 'invalid literal for int'
      - 'invalid input syntax for'
      - 'bad json'
    elasticsearch:
      - '{mapper_parsing_exception|document_parsing_exception|MapperParsingException}'
    go:
      - 'json: cannot unmarshal'
      - 'invalid character ... looking for beginning of'
    python:
      - 'Invalid isoformat string'
      - 'could not convert string to float'
      - 'time data ... does not match format'
    java:
      - 'NumberFormatException: For input string'
    dotnet:
      - 'The JSON value could not be converted to'
    ruby:
      - '{JSON::ParserError|Oj::ParseError|ActiveJob::DeserializationError}'
    perl:
      - 'malformed JSON string'
    zod:
      - 'expected ... received {object|array|string|number|boolean|null|undefined}'
    symfony:
      - 'MessageDecodingFailedException'
    kafka:
      - 'Tolerance exceeded in error handler'
  unless:
    - '{config|configuration|settings|cookie|header}'
  cases:
    says:
      - 'JSON::ParserError: 859: unexpected token at ''id=77&cheese=4'''
      - '10:00:05 error worker: json: cannot unmarshal string into Go struct field Order.total of type int'
      - '10:00:05 mapper_parsing_exception: failed to parse field [year] of type [integer] in document with id 70001'
      - 'SyntaxError: Unterminated string in JSON at position 24'
      - 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'
      - '10:00:05 error worker: invalid order.placed payload: cents: expected number, received undefined'
      - '10:00:05 error worker: message failed validation: cents is missing'
      - '10:00:05 error worker: job abandoned: risk: Expected string, received object'
      - 'jobs.opened failed: Bad JSON'
    silent:
      - '10:00:05 info worker: parsed 12 records'
      - 'SyntaxError: configuration file: Unterminated string in JSON at position 24'
      - '10:00:05 error worker: failed to parse configuration file /etc/worker.yaml'

- signal: program-error
  summary: Application code failed on an unexpected value, name or type, or violated a constraint.
  tone: bad
  about: self
  phrases:
    java:
      - '{NullPointerException|ClassCastException|IndexOutOfBoundsException|ArrayIndexOutOfBoundsException|StringIndexOutOfBoundsException|ArithmeticException}'
      - '{NoSuchMethodError|NoSuchFieldError|AbstractMethodError|NoClassDefFoundError|UninitializedPropertyAccessException}'
      - 'NoSuchElementException: No value present'
      - 'NoSuchBeanDefinitionException'
    python:
      - '{KeyError|AttributeError|IndexError|NameError|UnboundLocalError|ZeroDivisionError}{:|(}'
      - 'object has no attribute'
      - 'object is not {subscriptable|iterable|callable}'
      - 'unsupported operand type'
      - 'got an unexpected keyword argument'
      - 'required positional {argument|arguments}'
      - 'is not JSON serializable'
      - '{not enough|too many} values to unpack'
    node:
      - 'Cannot {read|set} properties of {undefined|null}'
      - 'Cannot {read|destructure} property'
      - 'is not {a function|a constructor|iterable}'
      - 'ReferenceError: ... is not defined'
    ruby:
      - 'NoMethodError'
      - 'undefined {method|local variable or method}'
      - 'uninitialized constant'
      - 'comparison of <word> with ... failed'
      - 'no implicit conversion {of|from}'
      - 'can''t be coerced into'
      - 'wrong number of arguments (given'
    perl:
      - 'Can''t {locate object|call} method'
      - 'Undefined subroutine'
      - 'as {a HASH|an ARRAY|a SCALAR} ref while "strict refs" in use'
      - 'Not {a HASH|an ARRAY|a CODE} reference'
      - 'Illegal division by zero'
    php:
      - 'Call to a member function ... on {null|bool|array|string}'
      - 'Call to undefined {method|function}'
      - 'Undefined array key'
      - 'Attempt to read property'
      - 'must be of type ... given'
      - 'Class <any> not found'
    sql:
      - '{Data too long for column|value too long for type}'
      - 'violates not-null constraint'
    dotnet:
      - '{NullReferenceException|InvalidCastException|KeyNotFoundException|IndexOutOfRangeException|DivideByZeroException|MissingMethodException}'
      - '{ArgumentNullException|ArgumentOutOfRangeException}'
      - 'Sequence contains {no elements|no matching element|more than one}'
      - 'Nullable object must have a value'
      - '{Unable to resolve service|No service} for type'
    go:
      - 'runtime error: {invalid memory address or nil pointer dereference|index out of range|slice bounds out of range|integer divide by zero}'
      - 'assignment to entry in nil map'
      - 'interface conversion: ... is'
    elixir:
      - '({FunctionClauseError|UndefinedFunctionError|MatchError|BadMapError|CaseClauseError})'
  cases:
    says:
      - 'ArgumentError - comparison of String with 38 failed'
      - 'Can''t locate object method "is_ok" via package "Mojo::Message::Response"'
      - 'java.lang.NullPointerException: Cannot invoke "String.length()" because "coupon" is null'
      - "KeyError: 'cents'"
      - "TypeError: Cannot read properties of undefined (reading 'id')"
      - "NoMethodError (undefined method `total' for nil:NilClass):"
      - 'System.NullReferenceException: Object reference not set to an instance of an object.'
      - 'System.InvalidOperationException: Sequence contains no matching element'
      - '** (FunctionClauseError) no function clause matching in Shop.Cart.total/1'
    silent:
      - 'TypeError: fetch failed'
      - '    except KeyError as error:'
      - 'System.InvalidOperationException: Timeout expired.'
      - 'java.util.NoSuchElementException: Timeout waiting for idle object'
      - 'ValueError: the IBAN has a wrong check digit'

- signal: redelivery
  summary: A message is delivered again because it was not acknowledged.
  tone: bad
  about: either
  phrases:
    any:
      - '{redelivering|redelivery|requeued|requeueing|x-delivery-count|"redelivered":true|redelivered=true}'
      - 'delivered again'
      - 'delivering again'
      - 'returned to queue'
      - 'returning message to queue'
      - 'negatively acknowledged'
      - '{message|messages|delivery} ... not acknowledged'
      - '{requeueing|unacknowledged|redelivered|requeue|requeuing} message'
      - 'unacked messages'
      - 'ack timeout'
      - 'acknowledgement timeout'
      - 'visibility timeout'
      - 'delivery attempt <n>'
      - 'delivery count <n>'
      - 'max deliveries'
      - 'redelivered: true'
      - '{message|messages|was|were} redelivered'
      - 'redelivered after'
      - 'delivering message again'
      - 'message delivered again'
      - 'message will be redelivered'
      - 'messages will be redelivered'
      - 'will be redelivered'
      - 'negative acknowledgement'
      - 'not acked in time'
      - 'ack deadline exceeded'
      - 'ack deadline expired'
      - 'ack wait expired'
      - 'nack received'
    rabbitmq:
      - 'delivery acknowledgement on channel <n> timed out'
      - 'Consumer <any> on channel <n> has timed out waiting for delivery acknowledgement'
      - 'PRECONDITION_FAILED - delivery acknowledgement'
    nats:
      - 'max deliveries exceeded'
      - 'NumDelivered'
    celery:
      - 'Restoring <n> unacknowledged message(s)'
    kafka:
      - 'Commit cannot be completed since the group has already rebalanced'
      - 'CommitFailedException'
      - 'CommitFailedError'
      - 'Offset commit failed'
    mqtt:
      - 'dup=1'
  unless:
    - '{requeued|requeued:} 0'
    - 'sessions requeued'
  cases:
    says:
      - '{"role":"consumer","messageId":"m-226","redelivered":true,"msg":"message processed again"}'
      - 'Consumer ctag1 on channel 1 has timed out waiting for delivery acknowledgement. Timeout used: 1800000 ms.'
      - '10:00:06 relay: message 41 was not acknowledged, it will be redelivered'
    silent:
      - 'warn: edit not acknowledged for 5374 ms'
      - 'innfeed[32]: news2 final seconds 26 offered 27 accepted 13 deferred 2/0.3 requeued 0'
      - '{"role":"consumer","messageId":"m-226","redelivered":false,"msg":"order processed"}'
      - '{"role":"consumer","consumed":47,"redelivered":0,"duplicates":0,"msg":"consumer stats"}'
      - 'Server web/web1 is UP, reason: Layer7 check passed, code: 200, check duration: 0ms. 2 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.'
      - '10:00:06 relay: message 41 was acknowledged'

- signal: duplicate
  summary: The same message, request or row arrived more than once.
  tone: bad
  about: either
  phrases:
    any:
      - 'duplicate {message|event|request|delivery|detected|id|order|payment|transaction|processing|sequence|record|job|task|write|insert|batch|operation}'
      - 'duplicated message'
      - 'replayed message'
      - 'duplicates detected'
      - '{event|message|record|order|payment|job|task|id} ... already processed'
      - 'already processed ... {event|message|record|order|payment|job|task|id}'
      - '{ignored|skipped|skipping|dropped|dropping|ignoring}, already processed'
      - 'already handled'
      - 'already seen'
      - 'already been processed'
      - 'processed again'
      - '{processed|handled|executed|run|ran|applied|delivered|sent|received|charged} twice'
      - 'seen before'
      - 'idempotency key'
      - '{DuplicateKeyException|DuplicateKeyError|DuplicateSequenceException|DUPLICATE_SEQUENCE_NUMBER|ER_DUP_ENTRY}'
      - 'E11000 duplicate key'
      - 'duplicate key value violates unique constraint'
      - 'violates unique constraint'
      - 'UNIQUE constraint failed'
      - 'Duplicate entry ... for key'
      - 'double delivery'
      - 'double processing'
      - 'double execution'
      - 'executed more than once'
    nats:
      - 'duplicate msg id'
  unless:
    - 'idempotency key:'
    - 'no duplicate'
    - 'at most once'
  cases:
    says:
      - 'ERROR:  duplicate key value violates unique constraint "payments_pkey"'
      - '{"level":"warn","eventId":"o-12","msg":"duplicate event ignored, already processed"}'
      - '10:00:06 shop: order 41 applied twice'
    silent:
      - '0-gluster: duplicate entry for volfile-server [{errno=17}, {error=File exists}]'
      - '{"consumed":47,"redelivered":0,"duplicates":0,"msg":"consumer stats"}'
      - 'duplicated the configuration file for the backup'
      - 'Client collector already connected, closing old connection.'
      - '10:00:06 shop: each order is applied at most once'

- signal: message-dropped
  summary: A message or event was dropped or lost.
  tone: bad
  about: either
  phrases:
    any:
      - '{message|messages|event|events|packet|batch|records} dropped'
      - '{dropped|discarding|discarded|lost|missed|undelivered} message'
      - 'dropped messages'
      - 'lost messages'
      - 'missed messages'
      - 'dropping {message|messages|event|events|packet|batch|records|data|samples|request|command|update|write|record|points|metrics|frame|entries|entry}'
      - '{dropped|discarding|lost|missed} event'
      - 'message discarded'
      - 'message lost'
      - 'messages lost'
      - 'missed events'
      - 'message was not delivered'
      - 'message was not sent'
      - 'could not be delivered'
      - 'failed to deliver'
      - '{undeliverable|unroutable|NO_ROUTE|"result":"nack"|nacked}'
      - 'delivery failed'
      - 'gap in sequence'
      - 'hole in sequence'
      - 'gap detected'
      - 'missing sequence'
      - 'publish not confirmed'
      - 'returned as unroutable'
      - 'sequence gap'
      - 'missing sequence number'
      - 'hole in the sequence'
      - 'expected but never arrived'
      - 'dropped message <n>'
      - 'message was dropped'
      - 'request was dropped'
      - 'messages were dropped'
      - 'dropped samples'
      - 'was dropped because'
      - 'were dropped because'
      - 'discarding records'
      - 'discarding data'
      - 'unable to send message'
      - 'message could not be sent'
      - '{message|messages|event|events} {missing|missed|skipped}'
      - 'missing {message|messages|event|events}'
    etcd:
      - 'dropped internal Raft message'
      - 'dropped Raft message'
      - 'since sending buffer is full'
    rabbitmq:
      - 'Discarding messages'
    nats:
      - 'JetStream resource limits exceeded for account'
      - 'nats: maximum {messages|bytes} exceeded'
      - 'Slow Consumer Detected'
      - 'slow consumer, messages dropped'
      - 'nats: slow consumer'
    kafka:
      - 'Expiring <n> record(s)'
      - 'OffsetOutOfRangeException'
      - 'is out of range for partition'
      - 'Delivery of message failed'
      - 'Local: Message timed out'
    cassandra:
      - 'messages were dropped in last'
      - '<n> mutation messages dropped'
      - 'MUTATION messages were dropped'
    akka:
      - 'dead letters encountered'
    mqtt:
      - 'Outgoing messages are being dropped'
    otel:
      - 'Exporting failed. Dropping data'
      - 'sending queue is full'
    fluentd:
      - 'failed to flush the buffer'
      - 'chunk bytes limit exceeds'
    syslog:
      - 'messages suppressed'
      - 'imuxsock lost <n> messages'
      - 'Suppressed <n> messages from'
    redis:
      - 'closed ASAP for overcoming of output buffer limits'
      - 'closed for overcoming of output buffer limits'
    prometheus:
      - 'queue full, dropping alerts'
  unless:
    - 'flags=S {db|capa}='
    - 'Dropped 0 requests'
    - 'no messages lost'
    - 'dropped 0 messages'
  cases:
    says:
      - 'publish failed: nats: maximum messages exceeded'
      - '{"level":"error","eventId":"o-12","msg":"event dropped after 4 attempts"}'
      - 'INFO  MessagingService.java:1246 - MUTATION messages were dropped in last 5000 ms: 12 internal and 0 cross node.'
      - '10:00:06 relay: dropping command as not connected'
    silent:
      - 'RequestThrottler shutdown. Dropped 0 requests'
      - 'drop table test'
      - '10:00:06 relay: dropped 0 messages'

- signal: backlog-dropped
  summary: The backlog of a slow consumer was dropped in bulk, and logged once.
  tone: bad
  about: self
  phrases:
    any:
      - '{messages|events|records|updates} {are being|will be} {dropped|discarded}'
      - '{disconnecting|dropping|closing|evicting} slow {consumer|subscriber|reader}'
    nats:
      - 'Slow Consumer Detected'
    redis:
      - 'for overcoming of output buffer limits'
  unless:
    - 'flags=S {db|capa}='
    - '- rid:'
  cases:
    says:
      - '1700000000: Outgoing messages are being dropped for client meter-7.'
      - '[INF] 10.0.0.16:48766 - cid:38 - Slow Consumer Detected: WriteDeadline of 2s exceeded with 1 chunks of 3118 total bytes.'
    silent:
      - 'Client id=17 addr=10.0.0.2:44001 flags=S db=0 scheduled to be closed ASAP for overcoming of output buffer limits.'
      - '[INF] 10.0.0.2:6222 - rid:7 - Slow Consumer Detected: WriteDeadline of 10s exceeded with 2 chunks of 311 total bytes.'

- signal: lock-wait
  summary: Something waits for a lock that another holds.
  tone: bad
  about: self
  least_ms: 100
  phrases:
    any:
      - 'waiting for lock'
      - 'waiting for a lock'
      - 'waiting for the lock'
      - 'waiting on lock'
      - 'blocked on lock'
      - 'lock {wait|timeout|contention|conflict|fail}'
      - 'lock timed out'
      - 'lock wait timeout exceeded'
      - 'timeout waiting for lock'
      - 'timed out waiting for lock'
      - 'timed out waiting for a lock'
      - '{could not|failed to|unable to|cannot} acquire lock'
      - 'could not obtain lock'
      - 'failed to obtain lock'
      - 'unable to obtain lock'
      - 'lock is held by'
      - '{lock|still} held by'
      - 'held by another'
      - 'locked by another'
      - '{is|still} locked by'
      - 'still {taken|locked|occupied|reserved}'
      - 'resource is locked'
      - 'database is locked'
      - 'lock not available'
      - 'blocked by process'
      - 'blocked by transaction'
      - 'database table is locked'
      - '{SQLITE_BUSY|LockTimeout|LockAcquisitionException|CannotAcquireLockException|LockNotAvailable|LockConflict}'
      - 'another process is holding'
      - 'lock acquisition has been timed out'
      - 'lock acquisition timed out'
      - 'timed out acquiring lock'
      - 'acquire lock failed'
      - 'lock acquisition failed'
      - '{could not|failed to|unable to|cannot} lock'
      - 'lock is already held'
      - 'lock already held'
      - 'locked by other'
      - 'lock not acquired'
      - 'lock was not acquired'
      - 'waiting to acquire'
      - 'blocked waiting for'
      - 'blocked waiting on'
      - 'waiting for ... {locked|held} by'
      - 'could not be locked'
      - '{waiting|waited} <ms> for {lock|the lock|a lock}'
      - 'lock <any> held by'
      - 'lock {busy|is busy|not granted|denied|unavailable}'
    postgres:
      - 'still waiting for <word> on <any>'
      - 'still waiting for ... after <ms>'
      - 'process <n> still waiting for'
      - 'canceling statement due to lock timeout'
      - 'could not obtain lock on row'
      - 'Process holding the lock'
      - 'Processes holding the lock'
    mysql:
      - 'Lock wait timeout exceeded; try restarting transaction'
      - 'Waiting for table metadata lock'
    mongodb:
      - 'Unable to acquire'
    cassandra:
      - 'CAS operation timed out'
    tikv:
      - 'key is locked'
      - 'KeyIsLocked'
      - 'resolve lock timeout'
    zookeeper:
      - 'lock znode'
    kubernetes:
      - 'lock is held by <peer> and has not yet expired'
    terraform:
      - 'Error acquiring the state lock'
    go:
      - 'goroutine <n> [semacquire'
      - 'sync.Mutex.Lock, <n> minutes'
    java:
      - '[Locked by thread'
      - 'BLOCKED (on object monitor)'
  unless:
    # A worker that leaves the work to the lock holder does not wait.
    - 'skipping {vacuum|analyze} of'
    - 'lock ... skipping'
    - 'Unable to lock JVM memory'
    - 'and has not yet expired'
    - 'lock_timeout ='
    - 'lock timeout set to'
    - 'innodb_lock_wait_timeout'
    - 'acquire majority'
    - 'hsperfdata'
    - 'not removed due to cleanup lock contention'
  cases:
    says:
      - 'research failed: notes still locked by worker2 after 8 s'
      - '10:00:06 press: plate of press-b still taken, ours is held meanwhile'
      - 'LOG:  process 29483 still waiting for RowExclusiveLock on relation 16386 of database 16385 after 1003.492 ms'
      - 'ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction'
      - '10:00:06 store: lock acquisition has been timed out'
      - '10:00:06 store: lock conflict on row 41'
      - 'TimeoutException: no turn in 5 s: java.util.concurrent.locks.ReentrantLock@1b2c3d[Locked by thread pool-1-thread-4]'
    silent:
      - 'LOG:  skipping vacuum of "orders" --- lock not available'
      - 'advisory lock is held by another worker, skipping this run'
      - 'WARN  [main] NativeLibrary.java:189 - Unable to lock JVM memory (ENOMEM). This can result in part of the JVM being swapped out'
      - 'leaderelection.go:259] lock is held by app-0 and has not yet expired'
      - 'clock waiting for NTP'
      - 'lock released'
      - 'tuples missed: 85 dead from 1 pages not removed due to cleanup lock contention'
      - '10:00:06 store: lock acquired after 3 ms'
      - 'raft - [group_id:0, {redpanda/controller/0}] vote_stm.cc:277 - unable to acquire majority of votes'
      - '[0.011s][warning][perf,memops] Cannot use file /tmp/hsperfdata_root/22 because it is locked by another process (errno = 11)'

- signal: deadlock
  summary: A deadlock was detected.
  tone: bad
  about: self
  phrases:
    any:
      - '{deadlock|deadlocks|deadlocked|DeadlockLoserDataAccessException|DeadlockFound|deadlocking}'
      - 'dead lock'
      - 'cyclic lock'
      - 'circular wait'
      - 'lock cycle'
      - 'wait cycle {detected|found|between|among}'
      - '{detected|found} ... wait cycle'
      - 'lock order inversion'
      - 'lock-order inversion'
      - 'waiting in a cycle'
      - 'cycle of waiting'
      - 'deadlock victim'
      - 'potential deadlock'
      - 'possible deadlock'
      - 'signifying possible deadlock'
    postgres:
      - 'deadlock detected'
      - 'detected deadlock while waiting for'
      - '"code":"40P01"'
    mysql:
      - 'Deadlock found when trying to get lock'
      - 'TRANSACTIONS DEADLOCK DETECTED'
      - 'ER_LOCK_DEADLOCK'
    sqlserver:
      - 'was deadlocked on lock resources with another process'
    java:
      - 'Found one Java-level deadlock'
    go:
      - 'all goroutines are asleep - deadlock!'
    oracle:
      - 'ORA-00060'
    cockroach:
      - 'transaction deadlock detected'
  unless:
    - 'deadlock_timeout'
    - 'deadlock detection enabled'
    - 'deadlock detector started'
    - 'no deadlock'
    - 'deadlock detection'
    - 'deadlock detector'
    - 'deadlock check'
    - 'checking for deadlock'
    - '{better than|to avoid|to prevent|avoids|avoiding|preventing|prevents|instead of} {deadlock|deadlocks|deadlocking}'
    - '{to avoid|to prevent|avoids|prevents} a deadlock'
    - '{found|detected} 0 deadlocks'
    - 'no deadlocks'
    - 'deadlock {monitor|watchdog|scan} {started|enabled}'
    - 'deadlock timeout {is|set to} <ms>'
  cases:
    says:
      - 'app@shop ERROR:  deadlock detected'
      - 'ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction'
    silent:
      - 'deadlock_timeout = 1s'
      - 'pgstat: commits=12 deadlocks=0'
      - 'watch request ended with an error, falling back to a plain list because making progress is better than deadlocking'
      - 'DeprecationWarning: This process (pid=29) is multi-threaded, use of fork() may lead to deadlocks in the child.'
      - '10:00:06 store: locks taken in the order of their ids to avoid deadlocks'

- signal: conflict
  summary: One of two concurrent changes was rejected.
  tone: bad
  about: either
  phrases:
    any:
      - 'BF abort'
      - '{version|write|update|transaction} conflict'
      - 'conflicting update'
      - 'someone else {wrote|changed|updated|modified|edited|saved}'
      - '{changed|updated|modified|edited|saved|written} by someone else'
      - '{changed|updated|modified|edited} {meanwhile|in the meantime}'
      - 'Watched variable changed'
      - 'concurrent update'
      - 'conflicting write'
      - 'concurrent modification'
      - 'concurrently modified'
      - 'modified concurrently'
      - 'optimistic lock'
      - 'optimistic locking'
      - '{OptimisticLockException|OptimisticLockingFailureException|OptimisticLockingFailure|ConcurrentModificationException|ConcurrencyException}'
      - 'compare-and-swap failed'
      - 'CAS failed'
      - 'precondition failed'
      - 'compare and swap failed'
      - 'transaction aborted due to conflict'
      - 'serialization failure'
      - 'serialization error'
      - 'could not serialize access'
      - 'row was updated or deleted by another transaction'
      - 'has been modified by another'
      - 'has been changed by another'
      - '409 Conflict'
      - 'status code 409'
      - 'HTTP 409'
      - 'conflict detected'
      - '{DbUpdateConcurrencyException|StaleObjectError|StaleObjectStateException|StaleDataError}'
      - 'too much contention on these'
    postgres:
      - 'could not serialize access due to concurrent update'
      - 'could not serialize access due to read/write dependencies'
      - 'tuple concurrently updated'
      - '"code":"40001"'
    mongodb:
      - 'WriteConflict'
      - '"writeConflicts":<n>'
    mysql:
      - 'Record has changed since last read in table'
    galera:
      - 'BF-BF X lock conflict'
      - 'cluster conflict due to certification failure'
      - 'high priority abort for threads'
    elasticsearch:
      - 'version_conflict_engine_exception'
      - 'VersionConflictEngineException'
    kubernetes:
      - 'the object has been modified; please apply your changes to the latest version and try again'
      - 'Operation cannot be fulfilled on'
    cockroach:
      - '{TransactionRetryError|TransactionRetryWithProtoRefreshError|WriteTooOldError|RETRY_SERIALIZABLE}'
      - 'restart transaction:'
    tikv:
      - 'Write conflict, txnStartTS'
    spanner:
      - 'Transaction was aborted'
    foundationdb:
      - 'not_committed'
      - 'Transaction not committed due to conflict'
    etcd:
      - 'compare failed'
    dynamodb:
      - 'ConditionalCheckFailedException'
      - 'TransactionConflictException'
    couchdb:
      - 'Document update conflict'
    redis:
      - 'EXECABORT'
      - 'WATCH inside MULTI'
    cassandra:
      - 'CAS contention'
      - 'CasWriteUnknownResultException'
    zookeeper:
      - 'BadVersionException'
      - 'BadVersion for'
    langgraph:
      - 'Can receive only one value per step'
  unless:
    - '"writeConflicts":0'
    - 'no conflict'
    - 'deadlock found'
  cases:
    says:
      - 'WSREP: BF abort of a local transaction'
      - '{"msg":"transaction","attr":{"nreturned":400,"writeConflicts":1,"terminationCause":"aborted"}}'
      - 'ERROR:  could not serialize access due to concurrent update'
      - 'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again'
    silent:
      - 'conflicts=0 commits=120'
      - '{"msg":"transaction","attr":{"nreturned":400,"writeConflicts":0,"terminationCause":"committed"}}'
      - 'merged 3 branches'

- signal: no-progress
  summary: Work goes on but nothing is finished.
  tone: bad
  about: self
  phrases:
    any:
      - 'no progress'
      - 'without progress'
      - '{not|without|stops|stopped} making progress'
      - 'not progressing'
      - 'is not progressing'
      - 'making no progress'
      - 'made no progress'
      - 'without any progress'
      - '{is|got|appears|reconciler|seems|been} stuck'
      - 'stuck for'
      - 'stuck since'
      - 'stuck in'
      - 'is {stalled|hung|hanging|deadlocked|wedged}'
      - 'has stalled'
      - 'appears to be stuck'
      - 'appears to be hung'
      - 'appears to be blocked'
      - 'appears hung'
      - '{livelock|attempts":<n>,"completed":0|wedged|hogging}'
      - 'live lock'
      - 'poison message'
      - 'poison pill'
      - 'infinite loop'
      - 'reached the delivery limit'
      - 'delivery limit ... {reached|exceeded}'
      - '{reached|exceeded|exceeds|hit} ... delivery limit'
      - 'max delivery attempts ... {reached|exceeded|exhausted}'
      - '{reached|exceeded|exceeds|exhausted|hit|after} ... max delivery attempts'
      - 'head of line blocking'
      - 'queue is not draining'
      - 'queue is growing'
      - 'backlog is growing'
      - 'appears blocked'
      - 'seems blocked'
      - 'hang detected'
      - 'hung for'
      - 'has been blocked for'
      - 'has been busy for'
      - 'not making any progress'
      - 'has not progressed'
      - 'job has been stuck'
      - 'waiting forever'
      - 'never finished'
      - 'never completes'
      - 'keeps retrying without'
      - 'retries without success'
      - 'been running too long'
      - 'running for too long'
      - 'watchdog {expired|timeout|fired|triggered}'
    langgraph:
      - 'Recursion limit of <n> reached'
    langchain:
      - 'Agent stopped due to {max|iteration}'
    crewai:
      - 'Maximum iterations reached'
    openai-agents:
      - 'Max turns (<n>) exceeded'
    kubernetes:
      - 'ProgressDeadlineExceeded'
      - 'has timed out progressing'
    ceph:
      - 'stuck inactive'
      - 'stuck unclean'
      - 'stuck peering'
    hadoop:
      - 'failed to report status for <n> seconds. Killing'
    celery:
      - 'Task has been stuck'
    flink:
      - 'Checkpoint expired before completing'
    kafka:
      - 'poll timeout has expired'
    akka:
      - 'Member is stuck in'
    ignite:
      - 'Blocked system-critical thread has been detected'
      - 'Failed to wait for partition map exchange'
      - 'Failed to wait for partition release future'
    spark:
      - 'Initial job has not accepted any resources'
  unless:
    # The kernel reports a blocked task, not one that retries without progress.
    - 'soft lockup'
    - 'stuck to'
    - 'no progress bar'
    - 'spinning up'
    - 'spinning down'
    - 'spinning disk'
    - 'watchdog timeout set'
    - 'watchdog timeout ='
    - 'watchdog timeout:'
    - 'stuck in {customs|traffic|transit}'
    - '{checking|scanning|looking} for <word> stuck'
  cases:
    says:
      - 'langgraph.errors.GraphRecursionError: Recursion limit of 25 reached without hitting a stop condition.'
      - 'agents.exceptions.MaxTurnsExceeded: Max turns (10) exceeded'
      - 'WARN reconciler stuck: 51 attempts, no progress since 10:00:12'
      - 'Jul-22 13:28:08 [ERROR] Blocked system-critical thread has been detected. This can lead to cluster-wide undefined behaviour [threadName=grid-nio-worker-tcp-comm-0, blockedFor=11s]'
      - 'WARN TaskSchedulerImpl: Initial job has not accepted any resources; check your cluster UI to ensure that workers are registered and have sufficient resources'
      - '10:00:06 step: transition to follower appears blocked'
    silent:
      - 'INFO: task jbd2/sda1-8:312 blocked for more than 120 seconds.'
      - 'watchdog: BUG: soft lockup - CPU#2 stuck for 22s! [java:812]'
      - 'agent researcher ready, recursion limit 25, at most 10 turns'
      - 'recovery in progress'
      - 'progress: 40 %'
      - '10:00:06 step: the door is blocked by a customer, says ticket 41'

- signal: circuit-open
  summary: A client stopped calling a component that fails too often.
  tone: bad
  about: peer
  phrases:
    any:
      - 'circuit breaker open'
      - 'circuit breaker opened'
      - 'circuit breaker tripped'
      - 'circuit breaker is open'
      - 'circuit is open'
      - 'breaker is open'
      - 'circuitbreaker is open'
      - 'circuit open'
      - 'circuit opened'
      - 'open circuit'
      - 'CircuitBreaker ''<any>'' is OPEN'
      - 'circuit breaker ''<any>'' is OPEN'
      - 'changed state from CLOSED to OPEN'
      - 'from CLOSED to OPEN'
      - 'state transition from CLOSED to OPEN'
      - '{CallNotPermittedException|BrokenCircuitException|HystrixRuntimeException|short-circuited|EOPENBREAKER}'
      - 'ejected host'
      - 'outlier detection ejected'
      - 'outlier ejection'
      - 'temporarily disabled'
    haproxy:
      - 'is going DOWN for maintenance'
    cockroach:
      - 'breaker tripped'
      - 'breaker open'
    envoy:
      - 'upstream_cx_pool_overflow'
      - '"action":"EJECT"'
    apache:
      - 'ap_proxy_connect_backend disabling worker'
  unless:
    - 'from OPEN to'
    - 'CircuitBreakingException'
    - 'logging temporarily disabled'
    - 'swap temporarily disabled'
  cases:
    says:
      - 'CircuitBreaker ''inventory'' is OPEN and does not permit further calls'
      - 'circuit breaker opened for payments after 5 failures'
      - 'AH00959: ap_proxy_connect_backend disabling worker for (app2:8080) for 10s'
    silent:
      - 'CircuitBreaker inventory changed state from OPEN to HALF_OPEN'
      - 'circuit breaker configured with threshold 5'

- signal: write-failed
  summary: A write, publish, commit or save did not succeed.
  tone: bad
  about: self
  phrases:
    any:
      - '{write|writes|save|commit|publish|append|update|insert|transaction|proposal|batch|put} failed'
      - 'failed to {write|save|persist|commit|publish|send|append|flush|store|update|insert|produce|enqueue|propose}'
      - '{could not|unable to|cannot|can not|can''t|couldn''t} write'
      - 'error writing'
      - 'could not {save|persist|commit|publish|store}'
      - 'transaction aborted'
      - 'transaction was aborted'
      - 'transaction rolled back'
      - 'proposal dropped'
      - 'raft proposal dropped'
      - 'could not be written'
      - 'was not written'
      - 'not persisted'
      - 'write not confirmed'
      - 'publish not confirmed'
      - 'write not acknowledged'
      - 'not acknowledged by'
      - 'publish <any> failed'
      - 'publish <any> ... failed'
      - 'unable to {save|persist|commit|publish}'
      - 'failed to {write|replicate|apply|add} entry'
      - 'proposal timed out'
      - 'failed to write record'
      - 'failed to write batch'
      - 'failed to write to'
      - 'cannot commit'
      - 'write failure'
      - 'commit failure'
      - 'append failure'
      - 'write rejected'
      - 'update rejected'
      - 'insert rejected'
      - 'write was rejected'
      - 'batch write failed'
      - 'bulk request failed'
    etcd:
      - 'failed to save Raft hard state and entries'
      - 'etcdserver: raft: stopped'
    redis:
      - 'Can''t save in background'
      - 'MISCONF Redis is configured to save RDB snapshots'
    kafka:
      - 'Error while appending records'
      - 'NotEnoughReplicasAfterAppend'
      - 'Error when sending message to topic'
    rabbitmq:
      - 'publish not confirmed'
    hadoop:
      - 'Could not get block locations'
      - 'All datanodes <any> are bad. Aborting'
      - 'Unable to create new block'
      - 'flush failed for required journal'
      - 'in pipeline ... is bad'
    mongodb:
      - 'WriteConcernError'
      - 'WriteConcernFailed'
    elasticsearch:
      - 'all shards failed'
      - 'failed to execute bulk item'
    consul:
      - 'failed to wait for barrier'
      - 'leadership lost while committing log'
    bookkeeper:
      - 'Could not add entry'
    postgres:
      - 'archive command failed'
    temporal:
      - 'Persistent store operation Failure'
      - 'Persistent fetch operation Failure'
    doris:
      - 'write bdb failed'
    nats:
      - 'JetStream out of resources'
  unless:
    - 'Failed to update statusUpdateNeeded field'
    - 'failed to send out heartbeat'
    - 'message send to peer failed'
    - 'failed to update leader lock'
    - 'feature_flags'
  cases:
    says:
      - '[ERR] JetStream out of resources, will be DISABLED'
      - '{"level":"error","host":"db1","err":"timeout expired","msg":"transaction failed"}'
      - 'Error: Write failed. Insufficient number of drives online'
      - '{"level":"error","ts":"2023-05-02T19:07:41.885Z","msg":"Persistent fetch operation Failure","shard-id":4,"address":"172.23.0.7:7234"}'
      - '2018-12-24 22:45:31,688 FATAL namenode.FSEditLog (JournalSet.java:mapJournalsAndReportErrors(398)) - Error: flush failed for required journal (JournalAndStream(mgr=QJM to [10.10.22.3:8485, 10.10.22.2:8485]'
      - 'WARN org.apache.hadoop.hdfs.DataStreamer: Error Recovery for BP-1:blk_1 in pipeline [DatanodeInfoWithStorage[10.0.0.3:9866,DS-1,DISK]]: datanode 0 is bad.'
      - '10:00:06 store: failed to write batch 41'
    silent:
      - 'actual_state_of_world.go:534] Failed to update statusUpdateNeeded field in actual state of world'
      - '{"role":"writer","ok":32,"failed":0,"msg":"writer stats"}'
      - 'write completed in 3 ms'
      - '10:00:06 store: wrote batch 41'

- signal: request-failed
  summary: A request did not succeed.
  tone: bad
  about: self
  phrases:
    any:
      - '{request|query|read|command|operation|call|rpc|invocation|job|task|connect|connection|fetch|probe|join|bind|bind_s} failed'
      - 'request error'
      - 'connection error'
      - 'unexpected error'
      - 'failed request'
      - 'failed to process request'
      - 'failed to handle request'
      - 'error processing request'
      - 'error handling request'
      - 'error while processing request'
      - 'status check failed'
      - 'health check failed'
      - 'failed to {process|query|call|connect|fetch|retrieve|proxy|invoke|join|execute|complete|perform|submit|push|forward}'
      - '{could not|unable to|cannot|can''t|can not|couldn''t} {connect|send}'
      - 'error connecting to'
      - 'failed to open connection'
      - 'failed to establish connection'
      - 'internal server error'
      - 'HTTP 500'
      - '{status=500|status=502|status=503|status=504|"status":500|"status":502|"status":503|"status":504|result=error|"result":"error"|ConnectionError|NewConnectionError|ClientConnectorError|OperationalError|java.net.ConnectException}'
      - '" {500|502|503|504} <n>'
      - 'Error while dialing'
      - 'error while {connecting|trying|calling|sending|reading|writing}'
      - 'error {fetching|retrieving|calling|sending|syncing}'
      - 'probe failure'
      - 'could not fetch'
      - 'couldn''t fetch'
      - 'could not retrieve'
      - 'could not join'
      - 'unable to join'
      - 'cannot join'
      - 'unable to bootstrap'
      - 'failed to establish a connection'
      - 'failed to establish a new connection'
      - 'begin global request failed'
      - 'No provider available'
      - 'exception while {connecting|trying|sending|reading|writing}'
      - 'failure while connecting'
      - 'error when calling'
      - 'an error occurred'
      - 'error occurred while'
      - 'error occurred when'
      - 'error occurred during'
      - '{failed|ended|finished|completed} with error'
      - 'ended with an error'
      - 'finished with errors'
      - 'completed with errors'
      - 'failed with status'
      - 'failed with exception'
    spark:
      - 'Lost task <any> in stage'
      - 'FetchFailed'
    rabbitmq:
      - 'operation <any> caused a channel exception'
      - 'operation <any> caused a connection exception'
    grpc:
      - 'rpc error: code ='
      - 'Exception calling application'
    elasticsearch:
      - 'all shards failed'
      - 'search_phase_execution_exception'
    node:
      - 'Unhandled error event'
    nats:
      - 'no responders available for request'
    flink:
      - 'from state RUNNING to RESTARTING'
      - 'from state RUNNING to FAILING'
    repmgr:
      - 'unable to promote server from standby to primary'
  unless:
    # It names the remaining members.
    - 'down, quorum'
    - 'Client was shutdown before response was read'
    - 'loopyWriter.run returning. connection error: desc = ...transport is closing'
    - 'code = OK'
    - 'code = Canceled'
    - 'code = NotFound'
    - 'operation was canceled'
    - 'authentication handshake failed: context canceled'
  cases:
    says:
      - '{"level":"error","path":"/orders","msg":"request failed: socket hang up"}'
      - '10.0.0.9 - - [22/Nov/2026:10:00:00 +0000] "GET /api/orders HTTP/1.1" 502 157 "-" "curl"'
      - 'INFO  org.apache.flink.runtime.executiongraph.ExecutionGraph - Job Flink Streaming Job (dd4f07c1f866b7af) switched from state RUNNING to FAILING.'
      - '[2021-09-10 16:57:56] [ERROR] unable to promote server from standby to primary'
    silent:
      - 'log [WRN] : Health check failed: 1/3 mons down, quorum mon-b,mon-c (MON_DOWN)'
      - 'INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Error sending fetch request (sessionId=29, epoch=18) to node 1: java.io.IOException: Client was shutdown before response was read.'
      - 'controlbuf.go:508] transport: loopyWriter.run returning. connection error: desc = "transport is closing"'
      - '10.0.0.9 - - [22/Nov/2026:10:00:00 +0000] "GET /api/orders HTTP/1.1" 200 502 "-" "curl"'
      - '{"method":"POST","status":200,"durationMs":500,"msg":"request completed"}'
      - 'grpc: createTransport failed to connect to {Addr: "10.0.0.7:2379"}. Err: connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.7:2379: operation was canceled"'

- signal: message-reordered
  summary: Messages were seen in another order than they were sent.
  tone: bad
  about: either
  phrases:
    any:
      - 'out of order'
      - 'out of sequence'
      - 'out-of-order'
      - 'out-of-sequence'
      - 'wrong order'
      - 'messages reordered'
      - 'message reordered'
      - 'reordering detected'
      - 'unexpected {sequence|event|message} number'
      - 'expected sequence number <n>'
      - 'expected sequence <n>'
      - 'expected seq <n>'
      - 'sequence number went backwards'
      - 'sequence went backwards'
      - 'sequence mismatch'
      - 'non-monotonic sequence'
      - 'version is older than current'
      - 'older than the last one'
      - 'stale event ignored'
      - 'ignoring older event'
      - 'ignoring stale event'
      - 'ignoring old event'
      - 'out-of-order samples'
      - 'out of order samples'
    kafka:
      - 'OutOfOrderSequenceException'
      - 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  unless:
    - 'out of order book'
  cases:
    says:
      - '{"level":"warn","expected":4,"got":5,"msg":"unexpected event number"}'
      - '{"level":"warn","orderId":"o-12","seq":4,"lastSeq":5,"msg":"event out of order"}'
      - 'org.apache.kafka.common.errors.OutOfOrderSequenceException: Out of order sequence number for producer 4001 at offset 12'
    silent:
      - 'outcome of order o-12 is paid'
      - 'ordered list of members: 1 2 3'

- signal: message-delayed
  summary: Messages arrive much later than they were sent, or wait in a growing queue.
  tone: bad
  about: either
  least_ms: 100
  phrases:
    any:
      - 'delivered late'
      - 'arrived late'
      - 'late delivery'
      - 'late message'
      - 'late event'
      - 'delivery delay'
      - '{delivery|message|event|messages} delayed'
      - 'delayed by <ms>'
      - 'message age <ms>'
      - 'message is too old'
      - 'consumer lag'
      - 'consumer is lagging'
      - 'lagging consumer'
      - 'slow consumer'
      - 'backlog growing'
      - 'growing backlog'
      - 'queue backlog'
      - 'queue is backing up'
      - 'queue depth is high'
      - 'queue latency'
      - 'waited <ms> in queue'
    nats:
      - 'Slow Consumer Detected'
      - 'Readloop processing time'
  unless:
    - 'consumer lag 0'
  cases:
    says:
      - 'WARN worker: event delayed by 4200 ms, topic orders'
      - '[INF] 10.0.0.16:48766 - cid:38 - Slow Consumer Detected: WriteDeadline of 2s exceeded with 1 chunks of 3118 total bytes.'
    silent:
      - 'Will retry after a delay of 500 ms, 9 retries left...'
      - 'message delivered'

- signal: causal-violation
  summary: An effect was seen before its cause, or a reference to something that is not there yet.
  tone: bad
  about: either
  phrases:
    any:
      - 'causality violation'
      - 'causal violation'
      - 'causal order ... {violated|violation|broken}'
      - '{out of|violates|violated|violation of|breaks|not in} causal order'
      - 'happens-before'
      - 'before its cause'
      - 'received before it was sent'
      - 'reply before request'
      - 'response before request'
      - 'unknown parent {block|span|event|hash|commit|revision|id}'
      - '{block|span|event|commit|revision|entry|header} ... unknown parent'
      - '{event|update|operation|op|change|transaction|write} ... missing dependency'
      - 'missing dependency ... {event|message|operation|op|change|transaction}'
      - 'dependency not satisfied'
      - 'before it was created'
      - 'not yet been created'
      - 'refers to unknown'
      - 'references unknown'
      - '{event|message} for {unknown|an unknown}'
      - 'negative latency'
      - '{span|trace|event|request} ... negative duration'
      - 'negative duration ... {span|trace}'
  unless:
    - 'missing dependency injection'
    # A completion for something already forgotten is late, not early.
    - '{complete|completed|completion|finished|exit|exited|close|closed|delete|remove|release|expiry} {event|message} for {unknown|an unknown}'
  cases:
    says:
      - '{"level":"warn","orderId":"o-12","msg":"payment event for unknown order, causal order violated"}'
      - 'WARN projector: update of account 7 seen before it was created'
    silent:
      - 'order o-12 created'
      - 'causes of the last restart: none'
      - 'ERROR RMContainerAllocator: Container complete event for unknown container id container_1445144423722_0020_01_000008'

- signal: task-lease-expired
  summary: A worker's lease on a task expired before the task finished.
  tone: bad
  about: either
  phrases:
    any:
      - '{lease|claim|lock} expired for {task|job}'
      - '{task|job} lease expired'
      - 'run lease expired'
    airflow:
      - 'Detected zombie job'
  cases:
    says:
      - 'WARN scheduler: Lease expired for task 8841 (worker=w-3). Resetting.'
      - 'distributed run lease expired: worker w-2 accepted the task claim but stopped reporting'
      - '{"level":"error","msg":"Detected zombie job: {''DAG Id'': ''nightly''}"}'
    silent:
      - 'task lease renewed until 10:00:30'
      - 'expired leases are collected every 60 s'

- signal: claim-lost
  summary: A worker finds that its task was revoked or reassigned.
  tone: bad
  about: either
  phrases:
    any:
      - '{lock|lease|claim|reservation|ownership} {lost|expired} {for|of|on} {job|task|message|item|run}'
      - 'lost {the|its} {lock|lease|claim} {for|on|of} {job|task|message}'
      - 'no longer {owns|own|holds|hold} {the|this|its|our} {job|task|message|lock|lease|claim|run}'
      - 'no longer owner of {job|task|message}'
      - 'could not renew lock for job'
      - 'lease does not match'
      - 'completed by another worker'
      - '{activity|job|task} already timed out'
      - '{lease|claim} not held'
    # The coordinator's answer to a consumer whose partitions it has given to others.
    kafka:
      - 'member_id was not recognized'
      - '{UnknownMemberId|UNKNOWN_MEMBER_ID|IllegalGeneration|ILLEGAL_GENERATION}'
      - 'The coordinator is not aware of this member'
    bullmq:
      - 'Missing lock for job'
    temporal:
      - '{Activity|Task} not found {on completion|when completing}'
    zeebe:
      - 'Expected to {complete|fail|update} job with key'
    azure-service-bus:
      - 'The lock supplied is invalid'
      - 'MessageLockLost'
    faktory:
      - 'ERR Job not found'
    sqs:
      - 'The receipt handle has expired'
  cases:
    says:
      - 'WARN worker-2: lease lost for job 412, result dropped'
      - 'Error: Missing lock for job 8. moveToFinished'
      - 'WARN temporalio_sdk_core::worker::activities: Activity not found on completion. details=Status { code: NotFound, message: "invalid activityID or activity already timed out or invoking workflow is completed" }'
      - 'The lock supplied is invalid. Either the lock expired, or the message has already been removed from the queue.'
      - 'Expected to complete job with key ''4503599648142657'', but no such job was found'
    silent:
      - 'lock released after job 412 was completed'
      - 'lease renewed for job 412 until 10:00:30'
      - 'Job not found in the archive, nothing to delete'

- signal: barrier-timeout
  summary: Some parties of a common step wait for others that did not arrive.
  tone: bad
  about: either
  phrases:
    pytorch:
      - 'Watchdog caught collective operation timeout'
    horovod:
      - 'broadcasted by subset of ranks'
      - 'are waiting for remainder of ranks'
  cases:
    says:
      - '[Rank 3] Watchdog caught collective operation timeout: WorkNCCL(SeqNum=64214, OpType=ALLGATHER, Timeout(ms)=600000) ran for 600015 milliseconds before timing out.'
      - 'W stall_inspector.cc:138 One or more tensors were submitted to be reduced, gathered or broadcasted by subset of ranks and are waiting for remainder of ranks for more than 60 seconds.'
    silent:
      - 'Watchdog thread started, collective operation timeout 600000 ms'
      - 'all ranks passed the barrier'
- signal: too-large
  summary: A message, request or transaction is refused because it is larger than a limit.
  tone: bad
  about: either
  phrases:
    any:
      - '{message|record|request|payload|packet|entity|transaction|batch|document|event} {too large|too big|is too large|is too big|was too large}'
      - '{message|record|request|payload|packet|transaction|document} size {limit exceeded|exceeds|exceeded}'
      - '{max|maximum} {message|record|request|payload|packet|transaction} size exceeded'
      - '{larger|bigger} than {max|maximum|the max|the maximum|configured max|the configured max}'
      - 'exceeds {the maximum|maximum|the max|max} {message|record|request|payload|packet|transaction|document} size'
    kafka:
      - 'RecordTooLargeException'
      - 'RecordBatchTooLargeException'
      - 'MESSAGE_TOO_LARGE'
    zookeeper:
      - 'Len error ... advertised length of <n>'
      - 'Unreasonable length = <n>'
      - 'Packet len <n> is out of range'
    nats:
      - 'maximum payload {exceeded|violation}'
    mysql:
      - 'packet bigger than ''max_allowed_packet'''
      - 'packet bigger than ''slave_max_allowed_packet'''
      - 'packet bigger than ''replica_max_allowed_packet'''
      - 'exceeds group_replication_transaction_size_limit'
    galera:
      - 'transaction size limit (<n>) exceeded'
      - 'Maximum writeset size exceeded'
    mongodb:
      - 'BSONObjectTooLarge'
    mosquitto:
      - 'disconnected due to oversize packet'
  cases:
    says:
      - 'Client north.to-centre disconnected due to oversize packet.'
      - 'org.apache.kafka.common.errors.RecordTooLargeException: The request included a message that the server will not accept'
      - 'rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5242880 vs. 4194304)'
      - 'etcdserver: request is too large'
      - '[ERR] 10.0.0.4:39270 - cid:17 - maximum payload exceeded: 925 vs 900'
    silent:
      - 'max.message.bytes = 1048588'
      - 'clock offset too large'
      - 'Invalid receive (size = 1195725856 larger than 104857600)'
      - '[parent] Data too large, data for [<http_request>] would be [1024mb]'
- signal: handled-too-slowly
  summary: A consumer exceeded its processing time limit and lost its messages.
  tone: bad
  about: either
  phrases:
    kafka:
      - 'poll timeout has expired'
    rabbitmq:
      - 'timed out waiting for delivery acknowledgement'
      - 'delivery acknowledgement on channel <n> timed out'
    librdkafka:
      - 'Application maximum poll interval ... exceeded'
  cases:
    says:
      - 'WARN consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the configured max.poll.interval.ms'
      - '[warning] Consumer 1 on channel 1 has timed out waiting for delivery acknowledgement. Timeout used: 8000 ms.'
    silent:
      - 'max.poll.interval.ms = 300000'
      - 'consumer_timeout = 1800000'
- signal: messages-gone
  summary: Acknowledged messages are permanently lost.
  tone: bad
  about: self
  phrases:
    kafka:
      - 'Truncating <any> to offset <n> below high watermark'
      - 'Fetch offset <n> is out of range for partition'
      - 'is out of range for partition <any> resetting offset'
    librdkafka:
      - 'Broker: Offset out of range'
    spark:
      - 'some data may have been missed'
  cases:
    says:
      - 'WARN Truncating readings-3 to offset 21 below high watermark 23'
      - 'INFO Fetch offset 1 is out of range for partition readings-4, resetting offset'
      - 'WARN readings [2]: offset reset (at offset 7, broker 1) to END: Broker: Offset out of range'
    silent:
      - 'INFO Truncating to 23 has no effect as the largest offset in the log is 22'
      - 'INFO Resetting offset for partition readings-5 to offset 0.'
