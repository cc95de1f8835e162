name: Cache profile reads
purpose: |
  Counting followers is our most expensive query, and a few popular profiles get most of the traffic. This puts a read-through LRU cache in front of the database and invalidates it on writes.
faults:
  - id: stale-followers
    says: Deleting a user also removes their follows, but only the deleted user's profile is invalidated. Cached profiles of the people they followed keep showing the old follower count.
decoys:
  - Following and unfollowing only invalidate the target, and that's enough. A profile shows its follower count, not who the user follows.
  - Creating a user doesn't need to invalidate anything. Failed lookups aren't cached, and deleting a user drops their entry.
