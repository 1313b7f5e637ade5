"""Takes bookings over HTTP: asks `zones` for the distance, stores the hire, announces it."""
import time
import uuid

from aiohttp import web
from common import logger, main


async def start(service):
    async def book(request):
        order = await request.json()
        if order["yards"] not in (4, 6, 8, 12):
            logger.warning("Booking refused: no skip of {} yards", order["yards"])
            raise web.HTTPUnprocessableEntity()
        zone = await service.distance(order["postcode"])
        if zone is None:
            logger.warning("Booking refused: {} is outside our area", order["postcode"])
            raise web.HTTPUnprocessableEntity()
        hire = f"H-{uuid.uuid4().hex[:8]}"
        pence = 9000 + order["yards"] * 2200 + zone["km"] * 90
        await service.db.execute("insert into hires values ($1, $2, $3)", hire, order["postcode"], pence)
        await service.publish("hire.booked", {**order, "hire": hire, "pence": pence, "at": time.time()})
        logger.info("Hire {} booked, {} yards to {}", hire, order["yards"], order["postcode"])
        return web.json_response({"hire": hire}, status=201)

    await service.database()
    await service.broker()
    await service.serve([web.post("/hires", book)])


main(start)
