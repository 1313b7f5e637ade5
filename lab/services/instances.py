"""Books virtual machines as OpenStack's services would: `instances.py api|worker ADDRESS CONTROLLER...`."""
import itertools, logging, sys, time, uuid
import pika, pymemcache, pymysql

ROLE, ADDRESS, *CONTROLLERS = sys.argv[1:]
logging.basicConfig(filename=f'/var/log/instances/{ROLE}.log', level=logging.INFO, datefmt='%Y-%m-%d %H:%M:%S',
                    format='%(asctime)s.%(msecs)03d %(process)d %(levelname)s %(name)s [-] %(message)s')
logging.getLogger('pika').setLevel(logging.CRITICAL)
log = logging.getLogger(f'instances.{ROLE}')
caches = [pymemcache.Client((name, 11211), connect_timeout=3, timeout=3) for name in CONTROLLERS]
dead_until = {}
db = None


def sql(text, *values):
    global db
    try:
        db = db or pymysql.connect(host=ADDRESS, user='nova', password='nova', database='nova', autocommit=True, read_timeout=10)
        return db.cursor().execute(text, values)
    except pymysql.Error as error:
        log.error('Database error at %s:3306: %s', ADDRESS, error)
        db = None


def remember(token):
    cache = caches[hash(token) % len(caches)]
    try:
        if dead_until.get(cache, 0) < time.time():
            cache.set(token, 'valid', 300, noreply=False)
    except (OSError, pymemcache.MemcacheError) as error:
        log.warning('Memcached %s:%d: %r. Marking dead.', *cache.server, error)
        dead_until[cache] = time.time() + 15


def api(channel):
    channel.confirm_delivery()
    while True:
        name = str(uuid.uuid4())
        remember(name)
        if sql("insert into instances values (%s, 'building')", name):
            channel.basic_publish('', 'builds', name)
            log.info('[instance: %s] Build requested', name)
        channel.connection.sleep(1)


def worker(channel):
    for method, _, name in channel.consume('builds'):
        if sql("update instances set state = 'active' where id = %s", name.decode()):
            log.info('[instance: %s] Active', name.decode())
        channel.basic_ack(method.delivery_tag)


for broker in itertools.cycle(CONTROLLERS):
    try:
        login = pika.PlainCredentials('openstack', 'rabbit')
        channel = pika.BlockingConnection(pika.ConnectionParameters(broker, credentials=login)).channel()
        channel.queue_declare('builds', durable=True, arguments={'x-queue-type': 'quorum'})
        log.info('Connected to AMQP server on %s:5672', broker)
        globals()[ROLE](channel)
    except Exception as error:
        log.error('AMQP server on %s:5672 is unreachable: %r. Trying again in 1 seconds.', broker, error)
        time.sleep(1)
