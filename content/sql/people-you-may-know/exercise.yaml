name: People You May Know
kind: query
difficulty: medium
minutes: 20
chapter: Sequences and graphs
order: 29
aliases: [friends of friends, recommendations, self-join]
values:
  users.name: [Ann, Bob, Cy, Dee]
hints:
  - Join `follows` to itself to get every two-step path.
  - Which two-step paths lead to a silly suggestion? There are two cases.
  - Exclude paths that return to their start, and use `NOT EXISTS` for people the user already follows. Then count the paths per pair.
  - Build the suggestions in a subquery, and left join the users to it.
