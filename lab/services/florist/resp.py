"""The little of a Redis client that the florist's Python programs need."""
import socket
import threading


class RedisError(Exception):
    pass


class Redis:
    """One connection, opened when needed and dropped after any failure."""

    def __init__(self, host, port=6379, timeout=2):
        self.address, self.timeout = (host, port), timeout
        self.lock = threading.Lock()
        self.stream = None

    def call(self, *words):
        words = [str(word).encode() for word in words]
        request = b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words)
        with self.lock:
            try:
                if self.stream is None:
                    self.stream = socket.create_connection(self.address, self.timeout).makefile("rwb")
                self.stream.write(request)
                self.stream.flush()
                return self._reply()
            except OSError as error:
                self.stream = None
                raise RedisError("Error talking to %s:%d: %s" % (*self.address, error)) from None

    def _reply(self):
        line = self.stream.readline().decode().rstrip()
        if not line:
            raise ConnectionError("Connection closed by server")
        kind, rest = line[0], line[1:]
        if kind == "-":
            raise RedisError(rest)
        if kind == "+":
            return rest
        number = int(rest)
        if kind == ":":
            return number
        if number < 0:
            return None
        if kind == "$":
            return self.stream.read(number + 2)[:-2].decode()
        return [self._reply() for _ in range(number)]
