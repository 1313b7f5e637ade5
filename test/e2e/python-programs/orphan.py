"""Is held in a thread and in a loop, and writes `finished` when both have gone on."""

import asyncio
import os
import socket
import threading


async def main() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        _, writer = await asyncio.open_connection(*listener.getsockname())
        writer.write(b"held in the loop\n")
        thread = threading.Thread(target=os.mkdir, args=["held-in-a-thread"])
        thread.start()
        os.close(os.open("waiting", os.O_CREAT))
        with listener.accept()[0] as peer:
            line = await asyncio.to_thread(peer.recv, 100)
        thread.join()
        with open("finished", "wb") as file:
            file.write(line)


asyncio.run(main())
