SELECT id, name
FROM customers
WHERE referred_by IS DISTINCT FROM :referrer_id;
