from item import Item
from till import Till


class CafeTill(Till):
    def receipt(self, items: list[Item]) -> str:
        text = ""
        total = 0
        for item in items:
            price = item.count * item.cents
            total += price
            text += f"{item.count} {item.name} {price // 100}.{price % 100:02d}\n"
        if total >= 2000:
            discount = total // 10
            total -= discount
            text += f"discount -{discount // 100}.{discount % 100:02d}\n"
        tax = total * 8 // 100
        text += f"tax {tax // 100}.{tax % 100:02d}\n"
        total += tax
        text += f"total {total // 100}.{total % 100:02d}"
        return text

    def entry(self, items: list[Item]) -> str:
        total = 0
        for item in items:
            total += item.count * item.cents
        if total >= 2000:
            total -= total // 10
        text = f"{total // 100}.{total % 100:02d};"
        tax = total * 8 // 100
        text += f"{tax // 100}.{tax % 100:02d};"
        total += tax
        text += f"{total // 100}.{total % 100:02d}"
        return text
