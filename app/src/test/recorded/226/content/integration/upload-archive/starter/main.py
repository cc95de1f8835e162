import os
import sys
from urllib.request import Request, urlopen

API_URL = os.environ["API_URL"]


def upload(names):
    request = Request(API_URL + "/v1/files/" + names[0], b"Hello", method="PUT")
    # For a status of 400 or more, urlopen raises urllib.error.HTTPError.
    with urlopen(request) as response:
        print(response.read().decode())


if sys.argv[1] == "upload":
    upload(sys.argv[2:])
