@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.interview.room.InterviewPages.StartView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <h1 class="unseen">Mock round</h1>
  @template.platform.html.panel(
      eyebrow = "Mock round",
      note = view.minutes() + " min",
      title = view.name(),
      text = "Ask a question, explain your approach, and test your code, in any order. The clock starts right away.",
      sketch = onsite.app.platform.html.ExerciseThumbnail.named("mock"),
      actions = @`
        <form method="post" action="/interview/${view.slug()}"><button class="primary big">Start the round</button></form>
        @if(!view.slug().startsWith(onsite.exercise.ExerciseId.PASTED_PREFIX))<a class="or" href="/together?problem=${view.slug()}">With a friend</a>@endif
<a class="or" href="/problems/${view.slug()}">Back to the problem</a>`)
  <aside aria-labelledby="looked-for">
    <h2 id="looked-for">What interviewers look for</h2>
    <ul class="shortcuts">
      <li>Questions before you start</li>
      <li>A plan, and what it costs</li>
      <li>Code that's right, fast and readable</li>
      <li>Tests of your own</li>
    </ul>
    @template.interview.mock.models(chrome = chrome)
    <p class="hint-line">This is practice. For a round that counts toward readiness, <a href="/mocks">let Onsite pick the problem</a>.</p>
  </aside>
  @if(!view.earlier().isEmpty())
  <section class="whole" aria-labelledby="earlier"><div class="list-head"><h2 id="earlier">Earlier rounds</h2></div>@template.interview.mock.past(lines = view.earlier())</section>
  @endif
  @if(!view.stages().isEmpty())
  <section class="whole" aria-labelledby="stages"><div class="list-head"><h2 id="stages">How a round goes</h2></div>
    <ol class="tasks rounds">@for(var stage : view.stages())
      <li>
        <div>
          <p>
            <span class="name">${stage.name()}</span>
            <span class="hint-line">${stage.does().isEmpty() ? "" : stage.does().getFirst()}</span>
          </p>
          <span class="time">${stage.minutes().toString()} min</span>
        </div>
      </li>
    @endfor</ol>
  </section>
  @endif
</div>
`)
