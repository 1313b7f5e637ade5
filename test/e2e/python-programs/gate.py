"""Runs Python with the preload, and prints its reports as JSON: gate.py PRELOAD POLICY ARGUMENT...

It shows what wire.log does not. It asks for `trace`, and ignores every link and step, as the core may.
"""

import json
import os
import socketserver
import subprocess
import sys
import threading

reports = []


class Gate(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for report in map(json.loads, self.rfile):
            if report["type"] in ("policy", "launch"):
                answer = json.loads(sys.argv[2]) if report["type"] == "policy" else {}
                answer.get("folders", [])[:0] = [f"-{path.rstrip('/')}/" for path in report.get("runtime", ())]
                self.wfile.write(json.dumps(answer).encode() + b"\n")
                continue
            reports.append(report)
            answers = {"hello": b"t", "connect": b"i", "bell": b"", "step": b"i"}
            self.wfile.write(answers.get(report["type"], b"g"))


with socketserver.ThreadingUnixStreamServer("gate", Gate) as server:
    threading.Thread(target=server.serve_forever, daemon=True).start()
    code = "\0".join([os.path.abspath("gate"), str(os.geteuid()), "", ""]).encode().hex()
    env = {**os.environ, "PYTHONPATH": f"{os.path.dirname(sys.argv[1])}/.dsdebug/{code}/../../python"}
    subprocess.run([sys.executable, *sys.argv[3:]], env=env, stdout=subprocess.DEVNULL, check=True)
print(json.dumps(reports))
