-- Wrong: <> is unknown for NULL, so customers without a referrer are missing.
SELECT id, name
FROM customers
WHERE referred_by <> :referrer_id;
