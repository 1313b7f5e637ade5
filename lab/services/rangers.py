"""Rangers of national parks, one at each XMPP server, who write to each other and ask for receipts.

python3 rangers.py AUTHORITY PASSWORD SERVER...
Ends by itself after 400 seconds.
"""
import asyncio
import logging
import sys

import slixmpp

logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
AUTHORITY, PASSWORD, *SERVERS = sys.argv[1:]
log = logging.getLogger('rangers')


async def chat(server):
    me = f'ranger@{server}'
    client = slixmpp.ClientXMPP(me, PASSWORD)
    client.ca_certs = AUTHORITY
    client.use_aiodns = client.use_ipv6 = False
    client.register_plugin('xep_0184', {'auto_request': True})
    online = asyncio.Event()

    def started(_event):
        log.info('%s signed in', me)
        client.send_presence()
        online.set()

    async def ended(reason):
        log.warning('%s disconnected (%s)', me, reason)
        online.clear()
        await asyncio.sleep(4)
        client.connect((server, 5222))

    on = client.add_event_handler
    on('session_start', started)
    on('disconnected', ended)
    on('connection_failed', lambda error: log.error('%s: %s', me, error))
    on('receipt_received', lambda note: log.info('%s: receipt from %s', me, note['from'].bare))
    on('message_error', lambda note: log.warning('%s: message to %s came back: %s %s', me, note['from'].bare,
                                                 note['error']['condition'], note['error']['text']))
    client.connect((server, 5222))
    others = [name for name in SERVERS if name != server]
    for number in range(200):
        await asyncio.sleep(2)
        await online.wait()
        client.send_message(f'ranger@{others[number % len(others)]}', f'Trail {number} is clear.', mtype='chat')


async def main():
    await asyncio.wait([asyncio.create_task(chat(server)) for server in SERVERS], timeout=400)


asyncio.run(main())
