from bill import Bill
from book_entry import format_entry
from item import Item
from receipt import format_receipt
from till import Till


class CafeTill(Till):
    def receipt(self, items: list[Item]) -> str:
        return format_receipt(Bill(items))

    def entry(self, items: list[Item]) -> str:
        return format_entry(Bill(items))
