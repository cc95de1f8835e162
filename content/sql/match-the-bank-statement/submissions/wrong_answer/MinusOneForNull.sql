-- Wrong: -1 stands in for NULL, which hides a line of -1 cent without a payment.
SELECT p.id payment_id, b.id line_id, COALESCE(b.cents, 0) - COALESCE(p.cents, 0) difference_cents
FROM payments p
FULL JOIN bank_lines b ON b.payment_id = p.id
WHERE COALESCE(b.cents, -1) <> COALESCE(p.cents, -1);
