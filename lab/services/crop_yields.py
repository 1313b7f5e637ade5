"""Fits models of crop yields, one after the other, and tracks each as a run on an MLflow server."""
import logging
import random
import socket
import sys
import time

import mlflow

EPOCHS = 4
FIELDS = [(rain / 50, 3 + 2 * rain / 50 + random.gauss(0, 0.2)) for rain in range(50)]


def train(rate):
    base = slope = 0.0
    mlflow.log_params({"learning_rate": rate, "epochs": EPOCHS})
    for epoch in range(EPOCHS):
        for rain, harvest in FIELDS:
            miss = base + slope * rain - harvest
            base, slope = base - rate * miss, slope - rate * miss * rain
        loss = sum((base + slope * rain - harvest) ** 2 for rain, harvest in FIELDS) / len(FIELDS)
        time.sleep(random.uniform(1.2, 1.8))
        mlflow.log_metric("loss", loss, step=epoch)
    return loss


def sweep(log, crop, trials="200"):
    for trial in range(1, int(trials) + 1):
        try:
            mlflow.set_experiment(crop)
            with mlflow.start_run(run_name=f"{socket.gethostname()}-{trial}"):
                loss = train(round(random.uniform(0.01, 0.1), 3))
            log.info("trial %d of %s finished, loss %.4f", trial, crop, loss)
        except Exception as error:
            log.error("trial %d of %s failed: %s", trial, crop, error)
            time.sleep(5)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    sweep(logging.getLogger("sweep"), *sys.argv[1:])
