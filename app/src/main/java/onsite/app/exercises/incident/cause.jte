@import onsite.app.exercises.incident.RootCauseView
@import onsite.app.platform.web.PageLayout
@import onsite.incident.shift.GradedDiagnosis
@param PageLayout chrome
@param RootCauseView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="outcome" aria-labelledby="outcome">
    <p class="muted">${view.shift().drill().name()}</p>
    <h1 id="outcome">What was the cause?</h1>
    <p class="lead">${view.notice()} You can only answer once. Then you'll see the debrief.</p>
    <form class="naming" method="post" action="${view.address()}/cause">
      @for(var question : GradedDiagnosis.questions(view.shift().drill()))
      <div class="field"><label for="${question.field()}">${question.label()}</label>
        <select id="${question.field()}" name="${question.field()}" required>
          <option value="">Choose…</option>
          @for(var choice : question.choices())
          <option value="${choice.id()}">${onsite.exercise.text.HumanFormat.capitalize(choice.label())}</option>
          @endfor
          <option value="unknown">I don't know</option>
        </select>
      </div>
      @endfor
      <div class="row"><button class="primary big">See the debrief</button></div>
    </form>
  </section>
  <aside aria-labelledby="evidence">
    <div class="list-head"><h2 id="evidence">Your evidence</h2></div>
    @if(view.shift().pins().isEmpty())<p class="muted">You didn't pin anything.</p>@else<ul class="plain-list">@for(var pin : view.shift().pins())<li>${pin.text()}</li>@endfor</ul>@endif
  </aside>
</div>
`)
