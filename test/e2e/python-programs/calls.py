"""Uses files, SQLite and child programs in every form, and prints what came of it as JSON."""

import asyncio
import fcntl
import json
import multiprocessing
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

CONTENT = "-".join(["never", "recorded"])
results = {}


def failure_of(action) -> str:
    try:
        action()
    except Exception as error:
        return f"{type(error).__name__}: {error}"
    return "none"


def files() -> None:
    os.mkdir("f")
    os.path.exists("f/a")
    with open("f/a", "w") as file:
        file.write(CONTENT)
    Path("f/a").exists()
    Path("f/a").read_bytes()
    os.replace("f/a", "f/b")
    shutil.copyfile("f/b", "f/c")
    failure_of(lambda: open("f/c", "x"))
    descriptor = os.open("f/d", os.O_CREAT | os.O_WRONLY)
    fcntl.flock(descriptor, fcntl.LOCK_EX)
    os.write(descriptor, CONTENT.encode())
    os.close(descriptor)
    shutil.rmtree("f")
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "scratch").write_text(CONTENT)
    Path(json.__file__).read_text()
    Path(os.devnull).write_text(CONTENT)

    results["cut before"] = [failure_of(lambda: os.mkdir("before")).split(": '")[0], os.path.isdir("before")]
    results["cut after"] = [failure_of(lambda: os.mkdir("after")).split(": '")[0], os.path.isdir("after")]

    Path("state").write_text("old")
    writer = threading.Thread(target=lambda: Path("state").write_text("new"))
    writer.start()
    seen = set()
    while writer.is_alive():
        seen.add(Path("state").read_text())
    results["saw the truncated file"] = "" in seen


class Cursor(sqlite3.Cursor):
    pass


class Connection(sqlite3.Connection):
    def cursor(self) -> Cursor:
        return super().cursor(Cursor)


def database() -> None:
    db = sqlite3.connect("shop.db", factory=Connection)
    db.executescript("PRAGMA synchronous = OFF; CREATE TABLE stock (name UNIQUE)")
    with db:
        db.cursor().execute("INSERT INTO stock VALUES (?)", ["nail"])
        db.executemany("INSERT INTO stock VALUES (?)", iter([["bolt"], ["nut"]]))

    def insert(name: str) -> None:
        with db:
            db.execute("INSERT INTO stock VALUES (:name)", {"name": name})

    failure_of(lambda: insert("nail"))
    results["cut commit"] = [failure_of(lambda: insert("screw")), db.in_transaction]
    db.close()
    db = sqlite3.Connection("file:shop.db?mode=ro", uri=True)
    results["rows"] = db.execute("SELECT count(*) FROM stock").fetchone()[0]
    db.close()


async def programs_in_loop() -> None:
    async def run(command: str) -> None:
        await (await asyncio.create_subprocess_shell(command)).wait()

    await asyncio.gather(run("echo late >> order"), run("echo early >> order"))
    results["order of programs"] = Path("order").read_text().split()
    try:
        await asyncio.create_subprocess_exec("touch", "by-loop")
    except OSError as error:
        results["cut in loop"] = [error.strerror, os.path.isfile("by-loop")]


def programs() -> None:
    subprocess.run(["sh", "-c", "exit 3"])
    os.system("exit 4")
    failure_of(lambda: subprocess.run(["./absent"]))
    results["cut program"] = [failure_of(lambda: subprocess.run(["touch", "by-run"])), os.path.isfile("by-run")]
    asyncio.run(programs_in_loop())
    subprocess.run([sys.executable, "-c", "import os; os.mkdir('by-child')"], env={**os.environ, "PYTHONPATH": "."})
    for method in ("fork", "spawn"):
        process = multiprocessing.get_context(method).Process(target=os.mkdir, args=[f"by-{method}"])
        process.start()
        process.join()


if __name__ == "__main__":
    files()
    database()
    programs()
    print(json.dumps(results))
