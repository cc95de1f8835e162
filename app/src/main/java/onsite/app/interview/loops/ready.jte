@import onsite.app.platform.html.ExerciseThumbnail
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.loops.MockPages.ReadyView view
!{var kind = view.round().kind();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <h1 class="unseen">Mock round</h1>
  @template.platform.html.panel(
      eyebrow = "Ready?",
      note = view.round().length(),
      title = kind.label(),
      text = kind.isAssessment()
          ? "There's no interviewer, and you can't pause. Submit as often as you like: each problem's best submission counts."
          : "Once you start, you'll see the question, and the clock will run.",
      sketch = ExerciseThumbnail.named("mock"),
      actions = @`
        <form method="post" action="/mocks/single" id="start"><button class="primary big" name="type" value="${kind.id()}">Start the round</button></form>
        <a class="or" href="/mocks">Not now</a>`)
  @if(!view.exercises().isEmpty())
    <div class="stack">
      <label for="choice">Exercise</label>
      <select id="choice" name="choice" form="start" aria-describedby="choice-help">
        <option value="">Let Onsite choose</option>
        @for(var exercise : view.exercises())<option value="${exercise.id().text()}">${exercise.name()}</option>@endfor
      </select>
      <p class="hint-line" id="choice-help">If you've seen the one that you choose, the round is graded, but counts as practice.</p>
    </div>
  @endif
  @if(kind.exerciseKind().equals(onsite.exercise.ExerciseId.QUESTION))
    <p id="limits">Onsite can't tell by itself whether an answer is good. For a grade, you need a language model, any chat, or a friend, after the round. Without one, you get strong answers to compare yours with.</p>
  @endif
  @if(!kind.isAssessment())@template.interview.mock.models(chrome = chrome)@endif
</div>
`)
