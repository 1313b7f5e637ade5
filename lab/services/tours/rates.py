"""Exchange rates, for tours.py."""
from fastapi import FastAPI

app = FastAPI()


@app.get("/rates/{currency}")
async def rate(currency: str):
    return {"currency": currency, "rate": 1.08}
