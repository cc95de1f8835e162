<details class="more"><summary>What do “stuck” and “done” mean?</summary>
  <ul class="plain-list">
    <li><b>Stuck:</b> no solution yet, and three failed submissions or 30 minutes of work in which every run failed. Only work since the assignment counts, and passing a stage resets the count.</li>
    <li>
      <b>Done:</b> a submission was accepted at any time, with or without hints.
      Exercises without submissions, such as drills, are done once they're finished, whatever the grade.
      A mock loop is done when every round has ended.
      A lesson is done once its questions are answered correctly, and a worked design once it's marked as read.
    </li>
  </ul>
</details>
