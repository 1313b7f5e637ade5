"""Has ligands docked by Parsl worker pools that are started apart from it, and logs each score; SIGUSR1 adds a library."""
import logging
import signal
import time

import parsl
from parsl.config import Config
from parsl.executors import HighThroughputExecutor
from parsl.providers import LocalProvider

log = logging.getLogger("screening")
handler = logging.StreamHandler()
handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
log.addHandler(handler)
log.setLevel(logging.INFO)
waiting = []


@parsl.python_app
def dock(ligand):
    import random
    import time

    time.sleep(random.uniform(4, 6))
    with open(f"/srv/scratch/{ligand}.pdbqt", "wb") as file:
        file.write(bytes(20_000))
    return random.Random(ligand).gauss(-7, 1.2)


def submit(ligand):
    began = time.monotonic()

    def report(future):
        if future.exception() is None:
            log.info("%s scored %.2f kcal/mol in %.1f s", ligand, future.result(), time.monotonic() - began)
        else:
            log.error("%s failed: %r", ligand, future.exception())

    dock(ligand).add_done_callback(report)


def main():
    executor = HighThroughputExecutor(
        label="htex",
        worker_port=54321,
        heartbeat_period=4,
        heartbeat_threshold=15,
        encrypted=True,
        provider=LocalProvider(init_blocks=0, max_blocks=0),
    )
    executor.cert_dir = "/srv/certificates"
    signal.signal(signal.SIGUSR1, lambda *_: waiting.extend(f"NP{i:05d}" for i in range(18)))
    with parsl.load(Config(executors=[executor], retries=2, strategy="none", run_dir="/srv/runinfo")):
        log.info("screening started")
        for _ in range(400):
            waiting.append(f"ZINC{int(time.time() * 10) % 10**7:08d}")
            while waiting:
                submit(waiting.pop())
            time.sleep(1.4)


if __name__ == "__main__":
    main()
