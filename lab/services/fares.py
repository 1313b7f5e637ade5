"""A bus company's driver on Spark: every few seconds a small job sums up the fares of each route."""
import logging
import operator
import random
import sys
import time

from pyspark import SparkContext

PARTITIONS = 3


def tickets(seed):
    chance = random.Random(seed)
    time.sleep(0.3)
    return [(chance.randrange(400), chance.randrange(150, 900)) for _ in range(2000)]


def main(batches):
    logging.basicConfig(format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    log = logging.getLogger("fares")
    log.setLevel(logging.INFO)
    context = SparkContext(appName="fares")
    for batch in range(batches):
        started = time.monotonic()
        seeds = context.parallelize(range(batch * PARTITIONS, (batch + 1) * PARTITIONS), PARTITIONS)
        try:
            routes = seeds.flatMap(tickets).reduceByKey(operator.add, PARTITIONS).count()
            log.info("batch %d: %d routes in %.1f s", batch, routes, time.monotonic() - started)
        except Exception:
            log.exception("batch %d not done", batch)
        time.sleep(2)


main(int(sys.argv[1]))
