"""Says how far a postcode is from the yard; Redis keeps the answers."""
import asyncio
import zlib

import redis.asyncio as redis
from aiohttp import web
from common import main


async def start(service):
    cache = redis.Redis(host="cache", socket_timeout=1, socket_connect_timeout=1)

    async def postcode(request):
        code = request.match_info["code"]
        if not code.startswith("LS"):
            raise web.HTTPNotFound()
        km = await cache.get(code)
        if km is None:
            await asyncio.sleep(0.03)
            km = zlib.crc32(code.encode()) % 30
            await cache.set(code, km, ex=600)
        return web.json_response({"km": int(km)})

    await service.serve([web.get("/postcodes/{code}", postcode)])


main(start)
