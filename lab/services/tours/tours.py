"""Guided tours: FastAPI, SQLAlchemy on MariaDB, Redis, httpx. Release 1.9.0 leaks sessions."""
import logging
import os

import httpx
import redis
from fastapi import Depends, FastAPI, HTTPException
from sqlalchemy import Column, Integer, String, Text, create_engine
from sqlalchemy.orm import declarative_base, sessionmaker

logging.basicConfig(level=logging.INFO, format="%(asctime)s - %(name)s - %(levelname)s - %(message)s")
logging.getLogger("uvicorn").propagate = False
logger = logging.getLogger(__name__)
RELEASE = os.environ["RELEASE"]
url = f"mysql+pymysql://tours:{os.environ['DATABASE_PASSWORD']}@db/tours"
engine = create_engine(url, pool_pre_ping=True, pool_size=4, max_overflow=2, pool_timeout=10)
SessionLocal = sessionmaker(bind=engine)
cache = redis.Redis("redis", socket_timeout=2)
rates = httpx.Client(base_url="http://rates:8000", trust_env=False)
Base = declarative_base()
app = FastAPI()
viewed = []


class Tour(Base):
    __tablename__ = "tours"
    id = Column(Integer, primary_key=True)
    title = Column(String(80))


class Booking(Base):
    __tablename__ = "bookings"
    id = Column(Integer, primary_key=True)
    tour_id = Column(Integer)
    voucher = Column(Text)


def get_db():
    with SessionLocal() as db:
        yield db


@app.get("/health")
async def health():
    return {"status": "ok"}


@app.get("/tours")
def list_tours(page: str = "0", db=Depends(get_db)):
    if RELEASE == "1.9.0":
        session = SessionLocal()
        viewed.append((session, session.query(Tour).first()))
    return [tour.title for tour in db.query(Tour).offset(int(page)).limit(10)]


@app.get("/tours/{tour_id}/price")
def price(tour_id: int):
    try:
        cache.incr(f"views:{tour_id}")
    except redis.RedisError as error:
        logger.warning("Could not count view of tour %s: %s", tour_id, error)
    try:
        answer = rates.get("/rates/USD")
        answer.raise_for_status()
    except httpx.HTTPError:
        logger.exception("Failed to fetch exchange rate")
        raise HTTPException(502, "Rates unavailable")
    return {"usd": 40 * answer.json()["rate"]}


@app.post("/tours/{tour_id}/bookings", status_code=201)
def book(tour_id: int, db=Depends(get_db)):
    booking = Booking(tour_id=tour_id, voucher=os.urandom(20000).hex())
    db.add(booking)
    db.commit()
    logger.info("Booking %s created for tour %s", booking.id, tour_id)
    return {"id": booking.id}
