# The scope of a story or a project. A yes takes `stakes` or `difficulty`, and a senior's takes all three.
# A senior's also takes `size`, which `story.yaml` and `project.yaml` each word for themselves.
- id: stakes
  name: Stakes
  needed: senior
  scope: true
  asks: Would failure have mattered beyond the candidate's own task, to customers, money, data, a launch, or a
    team's work for weeks? Judge the facts, not words such as "critical". A cosmetic change or a routine ticket doesn't count.
  probe: What would have happened if it had gone wrong, and to whom?
- id: difficulty
  name: Difficulty
  needed: senior
  scope: true
  asks: Did the candidate face something that a competent engineer could well have gotten wrong, such as an unknown cause,
    a costly trade-off, real opposition, or owning up to serious damage? Asking someone and doing as told doesn't count.
  probe: Where could a good engineer have gotten this wrong?
- id: ownership
  name: Ownership
  needed: senior
  scope: true
  asks: Did the candidate drive an outcome larger than their own assigned task, by setting the direction, taking charge of a
    system or an incident, or bringing other people along? It's enough if the story clearly implies this.
  probe: What did you take on beyond your own task?
