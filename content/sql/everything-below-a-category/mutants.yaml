- mutant: UNION
  reason: a tree has one path from a category to a descendant, so no pair appears twice
