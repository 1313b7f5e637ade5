"""What the Python programs of the warehouse share."""
import json
from pathlib import Path

TOPIC = 'stock-events'


def setting(name, default=0):
    return json.loads(Path('/srv/settings.json').read_text()).get(name, default)
