from bill import Bill
from money import dollars


def format_entry(bill: Bill) -> str:
    return ";".join(dollars(cents) for cents in (bill.net, bill.tax, bill.total))
