"""Gets the council's permit for skips that stand on the road."""
import asyncio
import random
import time

from common import logger, main, outside


async def start(service):
    async def clear(event):
        began = time.monotonic()
        await asyncio.sleep(outside("council-seconds", 0.15) * random.uniform(0.6, 1.4))
        if event["on_road"] and random.random() < 0.06:
            logger.warning("Permit for {} needs a manual check: parking bay suspension", event["hire"])
        await service.publish("permit.cleared", event)
        logger.info("Permit for {} cleared in {:.0f} ms", event["hire"], (time.monotonic() - began) * 1000)

    await service.broker()
    await service.consume("permits", clear)


main(start)
