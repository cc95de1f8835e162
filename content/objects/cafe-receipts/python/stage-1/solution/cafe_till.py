from bill import Bill
from item import Item
from receipt import format_receipt
from till import Till


class CafeTill(Till):
    def receipt(self, items: list[Item]) -> str:
        return format_receipt(Bill(items))
