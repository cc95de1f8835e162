from bill import Bill


def format_entry(bill: Bill) -> str:
    return ";".join(str(cents / 100) for cents in (bill.net, bill.tax, bill.total))
