"""A check of a twemproxy's statistics port: fails when a server's error counters have grown since the last call."""
import json
import pathlib
import socket
import sys

COUNTERS = ("server_err", "server_timedout", "server_eof")

proxy, pool = sys.argv[1:]
try:
    now = json.load(socket.create_connection((proxy, 22222), 3).makefile())[pool]
except OSError as error:
    sys.exit(f"{proxy}:22222: {error}")
state = pathlib.Path(f"/srv/{proxy}.json")
before = json.loads(state.read_text()) if state.exists() else now
state.write_text(json.dumps(now))
grown = [
    f"{server} {name} +{counts[name] - before[server][name]}"
    for server, counts in now.items()
    if isinstance(counts, dict)
    for name in COUNTERS
    if counts[name] > before[server][name]
]
sys.exit(", ".join(grown) or 0)
