@import onsite.app.exercises.incident.ShiftDebrief
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ShiftDebrief.Page view
!{var debrief = view.debrief(); var evaluation = debrief.evaluation(); var shift = debrief.shift(); var drill = debrief.drill(); boolean knew = evaluation.knew().isPresent();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="whole outcome ${knew ? "knew" : ""}" aria-labelledby="outcome">
    <p class="muted">${drill.name()}</p>
    <h1 id="outcome">${evaluation.headline()}</h1>
    <p class="lead">${evaluation.lead()}</p>
    @template.exercises.incident.chart(chart = debrief.chart(), height = 112, label = "Customer requests per second. " + evaluation.impact())
    @template.exercises.incident.key(from = shift.minute(0), to = shift.minute(shift.now()), knew = knew)
  </section>
  <section aria-labelledby="steps">
    <div class="list-head"><h2 id="steps">What happened</h2></div>
    @template.exercises.incident.moves(view = debrief)
    <p class="notice last" id="rating">${debrief.rating()}</p>
  </section>
  <aside class="stack wide long" aria-label="What's next">
    @if(view.onward().isPresent())@template.platform.answers.onward(address = view.onward().get())
    @elseif(debrief.next().isPresent())@template.platform.registry.next(next = debrief.next().get(), size = "small")@endif
    @if(!debrief.figures().isEmpty())<dl class="numbers">@for(var figure : debrief.figures())<div><dt>${figure.label()}</dt><dd>${figure.value()}</dd></div>@endfor</dl>@endif
    <ul class="shortcuts"><li><a href="${debrief.start()}">Do it again</a></li></ul>
  </aside>
  @template.exercises.incident.postmortem(chrome = chrome, view = debrief)
</div>
`)
