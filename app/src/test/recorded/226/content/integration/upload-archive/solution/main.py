import sys
import time

from api import status
from uploads import forget, upload


def wait_for(names):
    pending = list(names)
    while pending:
        pause = 0
        for name in list(pending):
            file = status(name)
            if file["status"] == "processing":
                pause = max(pause, file["check_after"])
            elif file["status"] == "failed":
                forget(name)
                upload(name)
            else:
                print(name, file["status"])
                pending.remove(name)
        time.sleep(pause)


names = sys.argv[2:]
for name in names:
    if status(name) is None:
        upload(name)
wait_for(names)
