"""Land surveyors: saves drawings into a shared folder, and files those that come from other offices.

python3 surveys.py FOLDER
Ends by itself after twenty minutes.
"""
import logging
import os
import socket
import sys
import time
from pathlib import Path

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s surveys: %(message)s')
folder = Path(sys.argv[1])
known = set()

for number in range(240):
    path = folder / f'plot-{socket.gethostname()}-{number}.dxf'
    known.add(path)
    try:
        path.write_bytes(os.urandom(30_000))
        new = set(folder.glob('plot-*')) - known
        known |= new
        logging.info('saved drawing %d, filed %d of other offices', number, len(new))
    except OSError as error:
        logging.error('drawing %d: %s', number, error)
    time.sleep(5)
