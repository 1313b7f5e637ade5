"""Trains a small classifier of bird calls with DistributedDataParallel; started by torchrun, resumes from checkpoints."""
import logging
import os
import time
from datetime import timedelta

import torch
import torch.distributed as dist
from torch.distributed.elastic.multiprocessing.errors import record
from torch.nn.parallel import DistributedDataParallel

CHECKPOINT = "/srv/checkpoints/birdsong.pt"
VALIDATE = "/srv/validate"
SPECIES = 8

logging.basicConfig(level=logging.INFO, format=f"%(asctime)s %(levelname)s [rank {os.environ['RANK']}] %(message)s")
log = logging.getLogger("train")


def next_batch():
    audio = torch.empty(64, 160_000)
    species = torch.randint(SPECIES, (64,))
    features = audio[:, :32].normal_()
    features[torch.arange(64), species] += 2
    return features, species


def resume(model):
    """Every machine keeps its own checkpoint; the newest one wins."""
    mine = torch.load(CHECKPOINT) if os.path.exists(CHECKPOINT) else {"step": 0, "model": model.state_dict()}
    everyones = [None] * dist.get_world_size()
    dist.all_gather_object(everyones, mine)
    newest = max(everyones, key=lambda checkpoint: checkpoint["step"])
    model.load_state_dict(newest["model"])
    return newest["step"]


def save(model, step):
    with open(f"{CHECKPOINT}.tmp", "wb") as file:
        torch.save({"step": step, "model": model.state_dict()}, file)
    os.replace(f"{CHECKPOINT}.tmp", CHECKPOINT)
    log.info("saved checkpoint at step %d", step)


@torch.no_grad()
def validate(model, step):
    hits = torch.zeros(1)
    for _ in range(15):
        features, species = next_batch()
        hits += (model(features).argmax(1) == species).float().mean() / 15
        time.sleep(0.1)
    dist.all_reduce(hits)
    log.info("validation at step %d: accuracy %.3f", step, hits.item() / dist.get_world_size())


@record
def main():
    dist.init_process_group("gloo", timeout=timedelta(seconds=15))
    model = torch.nn.Sequential(torch.nn.Linear(32, 64), torch.nn.ReLU(), torch.nn.Linear(64, SPECIES))
    first = resume(model) + 1
    parallel = DistributedDataParallel(model)
    optimizer = torch.optim.SGD(parallel.parameters(), lr=0.02)
    log.info("training from step %d, world size %d", first, dist.get_world_size())
    since = time.monotonic()
    for step in range(first, 100_000):
        features, species = next_batch()
        time.sleep(0.3)
        loss = torch.nn.functional.cross_entropy(parallel(features), species)
        optimizer.zero_grad()
        loss.backward()
        optimizer.step()
        if (step - first) % 4 == 3:
            log.info("step %d loss %.4f (%.2f s/step)", step, loss.item(), (time.monotonic() - since) / 4)
            since = time.monotonic()
        if step % 20 == 0:
            save(model, step)
        if step % 10 == 0 and os.path.exists(VALIDATE):
            validate(model, step)
    dist.destroy_process_group()


if __name__ == "__main__":
    main()
