"""Campers as Locust plays them: they look at the pitches and now and then book one."""
import random

from locust import HttpUser, between, task


class Camper(HttpUser):
    wait_time = between(1, 3)

    @task(3)
    def look(self):
        self.client.get("/pitches", timeout=5)

    @task
    def book(self):
        booking = {"pitch": random.randint(1, 120), "nights": random.randint(1, 14)}
        self.client.post("/bookings", json=booking, timeout=5)
