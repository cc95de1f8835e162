@import onsite.app.exercises.incident.ShiftDebrief
@import onsite.app.platform.answers.DebriefView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ShiftDebrief.Page view
!{var debrief = view.debrief(); var shift = debrief.shift(); boolean knew = debrief.evaluation().knew().isPresent();}
!{var links = java.util.List.of(new DebriefView.Link("Practice this drill", debrief.start(), ""));}
@template.platform.answers.debrief(chrome = chrome, view = DebriefView.of(debrief.drill().name() + ", mock round", links), parts = view.round().orElseThrow(), next = @`
  @if(view.onward().isPresent())@template.platform.answers.onward(address = view.onward().get())
  @elseif(debrief.next().isPresent())@template.platform.registry.next(next = debrief.next().get(), size = "small")@endif
`, moment = @`
  <section class="shift ${knew ? "knew" : ""}" aria-labelledby="steps">
    <div class="list-head"><h2 id="steps">What happened</h2></div>
    @template.exercises.incident.chart(chart = debrief.chart(), height = 112, label = "Customer requests per second. " + debrief.evaluation().impact())
    @template.exercises.incident.key(from = shift.minute(0), to = shift.minute(shift.now()), knew = knew)
    @template.exercises.incident.moves(view = debrief)
  </section>
`, more = @`
  @template.exercises.incident.postmortem(chrome = chrome, view = debrief)
`)
