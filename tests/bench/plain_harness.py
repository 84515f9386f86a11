"""The yardstick of `faultline test`: the workload echo, as one would write it in an hour.

A thread reads the node's lines into a queue, which gives the clients their timeout.
Arguments: seconds, clients, and the node's command. Prints [messages, processor seconds].
"""

import json
import queue
import subprocess
import sys
import threading
import time
from typing import IO, Any


def main() -> None:
    seconds, clients, command = float(sys.argv[1]), int(sys.argv[2]), sys.argv[3:]
    node = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    replies: queue.SimpleQueue[Any] = queue.SimpleQueue()
    history: list[tuple[float, Any]] = []

    def read(lines: IO[str]) -> None:
        for line in lines:
            replies.put(json.loads(line))

    def send(client: str, body: dict[str, Any]) -> None:
        assert node.stdin
        message = {"src": client, "dest": "n0", "body": body}
        history.append((time.monotonic(), message))
        node.stdin.write(json.dumps(message) + "\n")
        node.stdin.flush()

    def ask(client: str) -> None:
        send(client, {"type": "echo", "msg_id": len(history), "echo": f"hello {len(history)}"})

    threading.Thread(target=read, args=[node.stdout], daemon=True).start()
    started = time.process_time()
    send("c0", {"type": "init", "msg_id": 0, "node_id": "n0", "node_ids": ["n0"]})
    replies.get(timeout=10)
    end = time.monotonic() + seconds
    for client in range(clients):
        ask(f"c{client + 1}")
    while time.monotonic() < end:
        reply = replies.get(timeout=5)
        history.append((time.monotonic(), reply))
        assert reply["body"]["echo"] == f"hello {reply['body']['in_reply_to']}"
        ask(reply["dest"])
    print(json.dumps([len(history), time.process_time() - started]))
    node.kill()
    node.wait()


if __name__ == "__main__":
    main()
