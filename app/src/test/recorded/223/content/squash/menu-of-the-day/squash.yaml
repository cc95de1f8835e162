name: Menu of the day
language: python
difficulty: medium
minutes: 30
hints:
  - Ask for the same menu twice. What order does the second guest get, and where does the program use that order?
  - The first guest's list comes from the kitchen. Where does the second guest's come from, and who has had it in between?
  - The cache hands out the very list that it keeps, with the very same dishes. Find everything that changes either of them in place.
