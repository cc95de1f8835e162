import json
import os
import sys
from urllib.request import urlopen

API_URL = os.environ["API_URL"]


def preview(category, percent):
    # For a status of 400 or more, urlopen raises urllib.error.HTTPError.
    with urlopen(API_URL + "/v1/products") as response:
        print("The first page has", len(json.load(response)["data"]), "products.")


if sys.argv[1] == "preview":
    preview(sys.argv[2], int(sys.argv[3]))
