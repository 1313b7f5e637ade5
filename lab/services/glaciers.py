"""Has ensembles of a glacier model run on an IPython Parallel cluster and logs how each went; SIGUSR1 asks for larger ones."""
import logging
import signal
import time

import ipyparallel as ipp

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger("glaciers")
members = 6


def simulate(seed):
    import random
    import time

    grid = bytearray(40_000_000)
    time.sleep(random.uniform(0.6, 1.2))
    with open("/srv/scratch/thickness.bin", "wb") as file:
        file.write(grid[:50_000])
    with open(f"/srv/scratch/member-{seed}.txt", "w") as file:
        balance = random.Random(seed).gauss(-0.8, 0.3)
        file.write(f"{balance}\n")
    return balance


def enlarge(*_):
    global members
    members = 24


def run_ensemble(client, number):
    """Returns how many of its members gave a result."""
    view = client.load_balanced_view()
    began = time.monotonic()
    runs = [view.apply_async(simulate, number * 100 + i) for i in range(members)]
    client.wait(runs, timeout=20)
    balances = []
    for i, run in enumerate(runs):
        try:
            balances.append(run.get(timeout=0))
        except ipp.TimeoutError:
            log.warning("ensemble %d member %d: no result after 20 s", number, i)
        except Exception as error:
            log.error("ensemble %d member %d failed: %r", number, i, error)
    mean = sum(balances) / len(balances) if balances else float("nan")
    log.info(
        "ensemble %d: %d/%d members on %d engines in %.1f s, mean balance %.2f m",
        number, len(balances), len(runs), len(client.ids), time.monotonic() - began, mean,
    )
    return len(balances)


def main():
    signal.signal(signal.SIGUSR1, enlarge)
    client = None
    for number in range(1, 400):
        try:
            if client is None:
                client = ipp.Client(profile_dir="/srv/profile", timeout=10)
                log.info("connected, engines %s", client.ids)
            if run_ensemble(client, number) == 0:
                client.close(linger=0)
                client = None
        except Exception:
            log.exception("ensemble %d could not be run", number)
        time.sleep(0.5 if client else 3)


main()
