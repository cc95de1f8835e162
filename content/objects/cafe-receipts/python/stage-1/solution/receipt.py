from bill import Bill, line_price
from money import dollars


def format_receipt(bill: Bill) -> str:
    lines = [f"{item.count} {item.name} {dollars(line_price(item))}" for item in bill.items]
    if bill.discount:
        lines.append(f"discount -{dollars(bill.discount)}")
    lines.append(f"tax {dollars(bill.tax)}")
    lines.append(f"total {dollars(bill.total)}")
    return "\n".join(lines)
