import api


def reprice(new_price):
    """Gives every product the price new_price(product), and returns what changed, by ID."""
    changes = {}
    queue = api.list_products()
    while queue := [product for product in queue if new_price(product) != product["price"]]:
        batch, queue = queue[: api.ROWS_MAX], queue[api.ROWS_MAX :]
        results = api.save([{**product, "price": new_price(product)} for product in batch])
        for product, result in zip(batch, results):
            if result["status"] == 200:
                changes[product["id"]] = {"before": product["price"], "after": new_price(product)}
            elif result["status"] in (412, 503):
                # Any field may have changed, so decide again from a fresh copy.
                if fresh := api.read(product["id"]):
                    queue.append(fresh)
            elif result["status"] != 404:
                raise RuntimeError(f"Larkspur refused a row: {result}")
    return changes
