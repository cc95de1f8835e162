- mutant: RANK() OVER (PARTITION BY customer_id ORDER BY placed_at DESC, id DESC) AS place
  reason: IDs are unique, so there are no ties
