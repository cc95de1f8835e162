clarifications:
  - question: Do you want the largest team overall, or the one that just merged?
    answer: Report the largest of all teams, even if this merge doesn't involve it.
    phrasings:
      - Is it the size of the new team?
      - Do teams from earlier merges count?
  - question: Does a merge within a team get an entry?
    answer: Every merge gets an entry, even if nothing changes.
    phrasings:
      - How long is the result?
      - What if both people are already on the same team?
  - question: Can someone be on two teams?
    answer: Everyone is on exactly one team, and teams never split.
    phrasings:
      - Can people leave a team?
      - Can teams overlap?
  - question: What if several teams share the largest size?
    answer: You report only the size, so ties don't matter.
    phrasings:
      - How do I break ties?
      - Should I return the members of the team?
hints:
  - In the first example, write down the teams after each merge. Where does the final 5 come from?
  - Teams never shrink. After a merge, which is the only team that can beat the largest size so far?
  - Let one person represent each team, and store the team's size there. What happens to the two sizes in a merge?
  - Use union-find with a size at each root. If the two roots differ, link them and add up their sizes. Keep a running maximum, and append it after every merge.
followUps:
  - question: What if each person has a salary, and you want the highest total of any team?
    answer: Store a total at each root, and add the totals in a merge, just like the sizes. Start the maximum at the highest single salary.
  - question: How would you report the smallest team instead?
    answer: Count the teams of each size. The smallest size never goes down, so keep a pointer to it, and move it up while no team has that size. It moves at most n times in total.
signals:
  - Reads and updates sizes only at the roots.
  - Skips a merge within a team instead of doubling its size.
  - Keeps a running maximum instead of scanning all teams.
