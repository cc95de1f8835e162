import json
import os
from hashlib import sha256
from urllib.error import HTTPError
from urllib.request import Request, urlopen

API_URL = os.environ["API_URL"]


def call(path, body=None):
    """Without a body, it's a GET."""
    data = None if body is None else json.dumps(body).encode()
    with urlopen(Request(API_URL + path, data, {"Content-Type": "application/json"}), timeout=30) as response:
        return json.load(response)


def put(path, body):
    """Returns False after a failure that's worth another attempt. Some of the bytes may have arrived."""
    headers = {"Content-Type": "application/octet-stream", "Content-SHA256": sha256(body).hexdigest()}
    try:
        with urlopen(Request(API_URL + path, body, headers, method="PUT"), timeout=30):
            return True
    except HTTPError as error:
        if error.code < 500 and error.code != 422:
            raise
        return False
    except OSError:
        return False


def status(name):
    """Returns None unless Tamarack has the whole file."""
    try:
        return call("/v1/files/" + name)
    except HTTPError as error:
        if error.code != 404:
            raise
        return None
