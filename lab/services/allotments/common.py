"""What the site and the mailer of the allotment society share: logging, tables, the queue of letters."""
import logging
import os

from kombu import Connection, Exchange, Queue
from sqlalchemy import Column, ForeignKey, Integer, String, create_engine
from sqlalchemy.orm import declarative_base, sessionmaker

logging.basicConfig(
    level=logging.INFO, format='%(asctime)s %(levelname)-5.5s [%(name)s:%(lineno)s][%(threadName)s] %(message)s'
)
RELEASE = os.environ['RELEASE']
engine = create_engine(
    f"postgresql://allotments:{os.environ['DB_PASSWORD']}@db/allotments",
    pool_size=3,
    max_overflow=1,
    pool_timeout=4,
    pool_recycle=15,
    connect_args={'connect_timeout': 4},
)
Session = sessionmaker(engine, expire_on_commit=False)
Base = declarative_base()
LETTERS = Queue('letters', Exchange('letters'), routing_key='letters')
broker = Connection('redis://redis:6379/0', transport_options={'socket_timeout': 5, 'socket_connect_timeout': 3})


class Plot(Base):
    __tablename__ = 'plots'
    id = Column(Integer, primary_key=True)
    site = Column(String)
    rods = Column(Integer)
    waiting = Column(Integer)


class Application(Base):
    __tablename__ = 'applications'
    id = Column(Integer, primary_key=True)
    plot_id = Column(ForeignKey('plots.id'))
    state = Column(String, default='new')
    notes = Column(String)
