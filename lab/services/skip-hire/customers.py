"""Customers who book skips at either instance of `bookings`; they leave no log."""
import asyncio
import random

import aiohttp
from common import outside


async def book(http):
    order = {
        "postcode": f"{'LS' if random.random() > 0.03 else 'YO'}{random.randint(1, 29)}-{random.randint(1, 9)}AB",
        "yards": random.choice([4, 6, 8, 12]) if random.random() > 0.02 else 10,
        "on_road": random.random() < 0.4,
    }
    for host in random.sample(["bookings-1", "bookings-2"], 2):
        try:
            async with http.post(f"http://{host}:8080/hires", json=order) as answer:
                return await answer.read()
        except (aiohttp.ClientError, asyncio.TimeoutError):
            continue


async def main():
    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=12)) as http:
        for _ in range(5000):
            asyncio.create_task(book(http))
            await asyncio.sleep(random.expovariate(outside("rate", 2.5)))


asyncio.run(main())
