"""Prints postcards with arq workers; started as a program it is the shop that orders them, and logs how each went."""
import asyncio
import logging
import os
import random
import sys
import time

from arq import Retry, create_pool, func
from arq.connections import RedisSettings

REDIS = RedisSettings(host="redis", password="franking")


async def print_card(ctx, order, postcode):
    await asyncio.sleep(random.uniform(1.5, 2.5))
    try:
        return f"tray-{int(postcode) // 10000}"
    except ValueError as error:
        logging.getLogger("arq.postcards").warning("order %d cannot be sorted: %s", order, error)
        raise Retry(defer=1) from error


class WorkerSettings:
    functions = [func(print_card, name="make_card" if os.environ.get("RELEASE") == "old" else "print_card")]
    redis_settings = REDIS
    job_timeout = 10
    max_jobs = 4
    max_tries = 8


async def order_card(log, pool, order, postcode):
    began, step = time.monotonic(), "enqueue"
    try:
        job = await asyncio.wait_for(pool.enqueue_job("print_card", order, postcode), 5)
        step = f"job {job.job_id}"
        tray = await asyncio.wait_for(job.result(), 40)
        log.info("order %d is in %s after %.1f s", order, tray, time.monotonic() - began)
    except Exception as error:
        log.error("order %d: %s failed after %.1f s: %r", order, step, time.monotonic() - began, error)


async def shop(first="7001", count="600", gap="0.6", postcode=None):
    log, pool = logging.getLogger("shop"), await create_pool(REDIS)
    async with asyncio.TaskGroup() as orders:
        for order in range(int(first), int(first) + int(count)):
            orders.create_task(order_card(log, pool, order, postcode or str(random.randint(10000, 99999))))
            await asyncio.sleep(float(gap) * random.uniform(0.6, 1.4))


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    asyncio.run(shop(*sys.argv[1:]))
else:
    # arq 0.26 expects a loop to be there, and Python 3.14 no longer makes one.
    asyncio.set_event_loop(asyncio.new_event_loop())
