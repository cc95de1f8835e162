- mutant: day - RANK() OVER (PARTITION BY user_id ORDER BY day)::int AS island
  reason: a user's dates are distinct, so there are no ties
