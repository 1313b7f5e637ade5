"""Tells customers by text message of their drop and their invoice."""
import asyncio
import random
import time

from common import logger, main


async def start(service):
    async def text(event):
        kind = "invoice" if "gross" in event else "drop"
        await asyncio.sleep(random.uniform(0.02, 0.08))
        if random.random() < 0.02:
            logger.error("Text for {} not sent: number is not a mobile number", event["hire"])
            return
        logger.info("Sent {} text for {}, {:.1f} s after booking", kind, event["hire"], time.time() - event["at"])

    await service.broker()
    await service.consume("texts", text)


main(start)
