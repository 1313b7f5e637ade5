"""A display at a lock gate that fetches the tide table every two seconds.

python3 tides.py URL
Ends by itself after twenty minutes.
"""
import logging
import sys
import time
from urllib.request import ProxyHandler, build_opener

logging.basicConfig(level=logging.INFO, format='%(asctime)s [%(levelname)s] %(message)s')
opener = build_opener(ProxyHandler({}))

for _ in range(600):
    try:
        with opener.open(sys.argv[1], timeout=3) as answer:
            logging.info('tide table shown, %d bytes', len(answer.read()))
    except OSError as error:
        logging.warning('GET %s: %s', sys.argv[1], error)
    time.sleep(2)
