-- Wrong: leaves out the referrer, who is a customer like any other.
SELECT id, name
FROM customers
WHERE referred_by IS DISTINCT FROM :referrer_id
  AND id <> :referrer_id;
