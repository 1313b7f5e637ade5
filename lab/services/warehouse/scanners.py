"""The load: hand scanners that look up articles and book movements, at times two of one article at once."""
import logging, random, threading, time
import requests
from common import setting

logging.basicConfig(level='INFO', format='%(asctime)s %(levelname)s [scanners] %(message)s')


def call(method, path, body):
    try:
        answer = requests.request(method, f'http://edge{path}', json=body, timeout=15, proxies={'http': ''})
        logging.log(logging.INFO if answer.status_code < 500 else logging.ERROR, '%s %s -> %d (%.0f ms) request_id=%s',
                    method, path, answer.status_code, answer.elapsed.total_seconds() * 1000, answer.headers['X-Request-Id'])
    except requests.RequestException as error:
        logging.error('%s %s failed: %s', method, path, error)


for _ in range(20000):
    favourite = random.random() < setting('favourite')
    path = f'/v1/stock/SKU-{4110 if favourite else random.randrange(4100, 4124)}'
    if favourite or random.random() < 0.5:
        calls = [('POST', f'{path}/movements', {'delta': d}) for d in random.sample([-4, -3, -2, -1, 4, 6], random.choice([1, 1, 2]))]
    else:
        calls = [('GET', path + ('0' if random.random() < 0.03 else ''), None)]
    for args in calls:
        threading.Thread(target=call, args=args).start()
    time.sleep(random.uniform(0.4, 1.6) / setting('rate', 4.5))
