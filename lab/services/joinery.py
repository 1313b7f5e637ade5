"""A joinery's own services: `joinery.py NAME`. The storefront asks quotes and stockroom; bookkeeper works alone."""
import http.server, os, random, sys, time, urllib.request, uuid
import pymongo, redis

NAME = sys.argv[1]
db = pymongo.MongoClient(os.environ['MONGO_URL']).joinery
cache = redis.Redis(os.environ['REDIS_HOST'], socket_timeout=3)
drawings = []


def log(level, text):
    sys.stdout.write(f"{time.strftime('%d.%m.%Y %H:%M:%S')} | {level:<5} | {NAME} | {text}\n")


def call(name, path):
    url = os.environ[f'{name.upper()}_URL'] + path
    try:
        return urllib.request.urlopen(url, timeout=5).read().decode()
    except OSError as error:
        raise RuntimeError(f'GET {url}: {error}') from error


def storefront(_path):
    board = random.randrange(40)
    price = call('quotes', f'/price/{board}')
    call('stockroom', f'/reserve/{board}')
    order = uuid.uuid4().hex[:8]
    db.orders.insert_one({'_id': order, 'board': board, 'price': price, 'booked': False})
    log('INFO', f'order {order} taken, board {board}, {price} EUR')
    return order


def quotes(path):
    if 'drawing' in path:
        drawings.append(os.urandom(12_000_000))
    try:
        price = cache.get(path)
        if price:
            return price.decode()
        cache.setex(path, 10, 120)
    except redis.RedisError as error:
        log('WARN', f'price cache not usable, calculating: {error}')
    db.stock.find_one()
    log('INFO', f'calculated {path}')
    return '120'


def stockroom(path):
    board = path.split('/')[-1]
    db.stock.update_one({'_id': board}, {'$inc': {'reserved': 1}}, upsert=True)
    log('INFO', f'reserved board {board}')
    return 'ok'


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            status, body = 200, globals()[NAME](self.path)
        except Exception as error:
            log('ERROR', f'{self.path} failed: {type(error).__name__}: {error}')
            status, body = 500, 'sorry'
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


log('INFO', f'version 2.8.1 starting, pid {os.getpid()}')
if NAME != 'bookkeeper':
    http.server.ThreadingHTTPServer(('', int(sys.argv[2])), Handler).serve_forever()
while True:
    try:
        count = db.orders.update_many({'booked': False}, {'$set': {'booked': True}}).modified_count
        cache.incrby('booked', count)
        log('INFO', f'booked {count} orders')
    except Exception as error:
        log('ERROR', f'booking run failed: {type(error).__name__}: {error}')
    time.sleep(5)
