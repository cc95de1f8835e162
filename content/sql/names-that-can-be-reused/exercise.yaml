name: Names That Can Be Reused
kind: schema
difficulty: medium
minutes: 15
chapter: Design the schema
order: 45
aliases: [soft delete, partial unique index]
observe: SELECT id::bigint, team_id::bigint, name::text, deleted_at::timestamp FROM users
steps:
  sign up: INSERT INTO users (id, team_id, name) VALUES (:id, :team, :name)
  delete: UPDATE users SET deleted_at = :time WHERE id = :id
  delete by name: UPDATE users SET deleted_at = :time WHERE name = :name AND deleted_at IS NULL
  restore: UPDATE users SET deleted_at = NULL WHERE id = :id
  rename: UPDATE users SET name = :name WHERE id = :id
  import a deleted user: INSERT INTO users (id, team_id, name, deleted_at) VALUES (:id, :team, :name, :time)
  delete a team: DELETE FROM teams WHERE id = :team
values:
  id: [1, 2, 3, 4, 5, 2000000000]
  team: [1, 1, 2, 1, 1, 2, 2000000000]
  name: [ann, ann, bob, ann, ann, ann, ann, bob, Ann, a, 2pac, _x, a_name_of_thirty_characters_30]
  time: [2025-03-10 12:00, 2025-03-11 18:30, 2025-03-10 12:00, 2025-03-11 18:30, 2015-01-01 00:00, 2035-12-31 23:59:59]
nonsense:
  id: [null]
  team: [null, 999]
  name: [null]
rules:
  one_id: Two users can't have the same ID.
  real_team: Every user needs a team that exists.
  one_active_name: Two active users of a team can't have the same name.
hints:
  - Which rows compete for a name, and which don't?
  - If you add `deleted_at` to a unique key, what's its value for two active users? Are those values equal?
  - A unique index can have a `WHERE`. It then ignores all other rows.
