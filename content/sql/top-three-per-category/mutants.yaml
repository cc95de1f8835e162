- mutant: LEFT JOIN categories c ON c.id = p.category_id
  reason: every product has a category
