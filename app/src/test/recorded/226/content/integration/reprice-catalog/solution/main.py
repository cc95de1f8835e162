import json
import sys
from pathlib import Path

import api
from repricing import reprice

JOURNAL = Path("sale.json")


def discounted(price, percent):
    return (price * (100 - percent) + 50) // 100


def preview(category, percent):
    for product in api.list_products():
        if product["category"] == category:
            print(product["id"], product["price"], discounted(product["price"], percent))


def sale(category, percent):
    def sale_price(product):
        return discounted(product["price"], percent) if product["category"] == category else product["price"]

    JOURNAL.write_text(json.dumps(reprice(sale_price)))


def undo():
    changes = json.loads(JOURNAL.read_text())

    def old_price(product):
        change = changes.get(product["id"])
        return change["before"] if change and change["after"] == product["price"] else product["price"]

    reprice(old_price)


if sys.argv[1] == "preview":
    preview(sys.argv[2], int(sys.argv[3]))
elif sys.argv[1] == "sale":
    sale(sys.argv[2], int(sys.argv[3]))
else:
    undo()
