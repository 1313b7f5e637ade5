"""Puts each hire on a lorry's round."""
from common import logger, main


async def start(service):
    async def plan(event):
        zone = await service.distance(event["postcode"])
        lorry = zone["km"] % 6 + 1
        await service.db.execute("update hires set lorry = $2 where id = $1", event["hire"], lorry)
        await service.publish("drop.planned", {**event, "lorry": lorry})
        logger.info("Drop of {} planned on lorry {}", event["hire"], lorry)

    await service.database()
    await service.broker()
    await service.consume("planning", plan)


main(start)
