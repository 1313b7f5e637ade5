"""Follows the temperatures of greenhouses by MQTT, and says something only when something changes.

python3 greenhouses.py BROKER
Ends by itself after twenty minutes.
"""
import sys
import time

import paho.mqtt.client as mqtt

broker = sys.argv[1]
heard, silent = {}, set()


def connected(client, _data, _flags, code):
    print(f'connected to {broker}:1883 (rc={code})')
    client.subscribe('sensors/#', 1)


client = mqtt.Client('climate-board')
client.on_connect = connected
client.on_disconnect = lambda _client, _data, code: print(f'disconnected from {broker}: {mqtt.error_string(code)}')
client.on_message = lambda _client, _data, message: heard.update({message.topic: time.monotonic()})
client.reconnect_delay_set(1, 5)
client.connect_async(broker, keepalive=10)
client.loop_start()
for _ in range(1200):
    time.sleep(1)
    now = {topic for topic, at in list(heard.items()) if time.monotonic() - at > 25}
    for topic in now ^ silent:
        print(f'no reading on {topic} for 25 s' if topic in now else f'readings on {topic} again')
    silent = now
