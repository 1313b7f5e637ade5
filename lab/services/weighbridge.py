"""A Luigi pipeline of a quarry: the tickets of six weighbridges are fetched, priced and summed up, a shift at a time."""
import csv
import logging
import os
import random
import time
from pathlib import Path

import luigi

log = logging.getLogger("luigi-interface")
SHARE = Path(os.environ["SHARE"])
SCRATCH = Path("/srv/scratch")
BRIDGES = range(1, 7)
CENTS_A_TONNE = {"gravel": 1450, "sand": 1120, "ballast": 1890}


class FetchTickets(luigi.Task):
    shift = luigi.IntParameter()
    bridge = luigi.IntParameter()

    def output(self):
        return luigi.LocalTarget(SHARE / f"tickets/{self.shift}-{self.bridge}.csv")

    def run(self):
        time.sleep(random.uniform(1, 2))
        rows = [(random.choice(list(CENTS_A_TONNE)), round(random.uniform(4, 26), 2)) for _ in range(40)]
        by_hand = SHARE / f"by-hand/{self.bridge}.csv"
        if by_hand.exists():
            rows += csv.reader(by_hand.read_text().splitlines())
        with self.output().open("w") as out:
            csv.writer(out).writerows(rows)


class PriceTickets(luigi.Task):
    shift = luigi.IntParameter()
    bridge = luigi.IntParameter()

    def requires(self):
        return FetchTickets(self.shift, self.bridge)

    def output(self):
        return luigi.LocalTarget(SHARE / f"priced/{self.shift}-{self.bridge}.txt")

    def run(self):
        with self.input().open() as tickets:
            cents = [round(CENTS_A_TONNE[goods] * float(tonnes)) for goods, tonnes in csv.reader(tickets)]
        draft = SCRATCH / f"{self.task_id}.txt"
        draft.write_text("\n".join(map(str, sorted(cents))))
        time.sleep(random.uniform(1, 2))
        with self.output().open("w") as out:
            out.write(draft.read_text())
        draft.unlink()


class ShiftReport(luigi.Task):
    shift = luigi.IntParameter()

    def requires(self):
        return [PriceTickets(self.shift, bridge) for bridge in BRIDGES]

    def output(self):
        return luigi.LocalTarget(SHARE / f"reports/{self.shift}.txt")

    def run(self):
        cents = [int(line) for priced in self.input() for line in Path(priced.path).read_text().split()]
        with self.output().open("w") as out:
            out.write(f"{len(cents)} {sum(cents)}\n")
        log.info("Shift %d: %d tickets, %.2f EUR", self.shift, len(cents), sum(cents) / 100)
