"""What the Python programs of the invoice pipeline share: a client of beanstalkd, and the host's settings."""
import json
import socket


def setting(name, default=None):
    """Read anew each time: the lab changes them while a program runs."""
    with open("/srv/settings.json") as file:
        return json.load(file).get(name, default)


class Queue:
    def __init__(self):
        self.socket = socket.create_connection(("queue", 11300), timeout=6)
        self.replies = self.socket.makefile("rb")

    def call(self, command):
        self.socket.sendall(f"{command}\r\n".encode())
        words = self.replies.readline().decode().split()
        if not words:
            raise ConnectionError("server closed the connection")
        return words

    def body(self, words):
        return self.replies.read(int(words[-1]) + 2).decode()

    def put(self, tube, job, ttr=20):
        text = json.dumps(job)
        self.call(f"use {tube}")
        return int(self.call(f"put 100 0 {ttr} {len(text)}\r\n{text}")[1])

    def reserve(self, tube):
        """The id and the content of a job; None when there is none within a second."""
        self.call(f"watch {tube}")
        words = self.call("reserve-with-timeout 1")
        job = (int(words[1]), json.loads(self.body(words))) if words[0] == "RESERVED" else None
        self.call(f"ignore {tube}")
        return job

    def stats(self, command):
        words = self.call(command)
        lines = self.body(words).splitlines() if words[0] == "OK" else []
        return dict(line.split(": ", 1) for line in lines if ": " in line)
