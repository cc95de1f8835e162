-- Removes the referred customers from all customers.
SELECT id, name FROM customers
EXCEPT
SELECT id, name FROM customers WHERE referred_by = :referrer_id;
