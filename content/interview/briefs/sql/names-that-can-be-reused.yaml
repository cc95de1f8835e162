stages:
- approach: Use a partial unique index on team and name for active users, plus a primary key, required columns and a foreign key. Adding the deletion
    time to a unique key fails, because NULLs count as distinct.
  facts:
  - question: Can deleted users share a name?
    answer: A deleted user's name is free again, and any number of deleted users can share it, whenever they were deleted.
    phrasings:
    - Is a deleted name free again?
    - What if they're deleted at the same time?
  - question: Can I use triggers?
    answer: Triggers aren't allowed here.
    phrasings:
    - Are triggers allowed?
    - Could a trigger check this?
  - question: Can I add columns?
    answer: You choose the new table's column types, and you may add columns that have a default.
    phrasings:
    - Are the column types up to me?
    - Are extra columns allowed?
  followUps:
  - question: What would you do without partial indexes?
    answer: Generate a column that holds the name only while the user is active. Make it unique with the team.
  - question: What if you restore a user whose name was taken?
    answer: The update violates uniqueness, so the app has to ask for another name.
