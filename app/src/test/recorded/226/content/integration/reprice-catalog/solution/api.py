import json
import os
import re
from urllib.error import HTTPError
from urllib.request import Request, urlopen

API_URL = os.environ["API_URL"]
ROWS_MAX = 10


def list_products():
    products = []
    path = "/v1/products"
    while path:
        with urlopen(API_URL + path, timeout=30) as response:
            products += json.load(response)["data"]
            link = re.search("<(.+)>", response.headers.get("Link", ""))
        path = link and link[1]
    return products


def read(product_id):
    """Returns None if the product was deleted."""
    try:
        with urlopen(f"{API_URL}/v1/products/{product_id}", timeout=30) as response:
            return json.load(response)["data"]
    except HTTPError as error:
        if error.code == 404:
            return None
        raise


def save(rows):
    """Returns a result for each row."""
    request = Request(API_URL + "/v1/bulk", json.dumps({"rows": rows}).encode(), {"Content-Type": "application/json"})
    with urlopen(request, timeout=30) as response:
        return json.load(response)["results"]
