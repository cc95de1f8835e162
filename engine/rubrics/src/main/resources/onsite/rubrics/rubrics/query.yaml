# For an SQL exercise: a query, an index, a schema or a transaction.
name: SQL
deeper:
  - Can you give me an example?
  - How do you know that?
criteria:
  - id: steps
    name: A method
    needed: junior
    asks: Does the candidate say what their SQL does with these particular tables, such as what it joins, groups,
      indexes, constrains or locks? Keywords alone don't count.
    probe: What does your SQL do, step by step?
  - id: matches
    name: Matches your code
    needed: junior
    asks: Is what the candidate last says about their solution true of their code, in its main idea? Quote their
      words, not the code. If they describe nothing specific, the answer is no.
    probe: Is that what your code does?
  - id: edges
    name: Awkward data
    needed: senior
    asks: Does the candidate name a case that matters for this task, such as a NULL, a tie, a missing row, a very
      common value or a concurrent client, and correctly say what happens then?
    probe: What kind of data would be the hardest on this, and what happens then?
  - id: cost
    name: Large tables
    asks: Does the candidate say something specific and true about what their SQL costs on large or busy tables?
    probe: How does that hold up when the tables get large?
