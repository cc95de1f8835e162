@import onsite.app.exercises.incident.DrillConversationDebrief
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param DrillConversationDebrief view
@template.platform.rounds.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), counts = view.conversation().counts(), next = @`
@if(view.onward().isPresent())
@template.platform.rounds.onward(address = view.onward().get())
@elseif(view.next().isPresent())
@template.platform.practice.next(next = view.next().get(), size = "small")
@endif
`, moment = @`
@if(view.words().isPresent())
<p class="hint-line">The grade is for your questions, actions and diagnosis. Your answers to the follow-up questions don't affect it.</p>
@template.platform.rounds.feedback(view = view.words().get(), invitation = "Those answers have no feedback yet.")
@endif
`, more = @`
@template.platform.rounds.fold(title = "What happened", content = @`<p>${view.conversation().drill().cause().says()}</p>`)
@template.platform.rounds.fold(title = "Your answers next to strong ones", content = @`
  @for(var each : view.conversation().answers())<h3>${each.question().asks()}</h3>@template.platform.rounds.compared(yours = each.yours(), strong = each.question().touches())@endfor`)
@template.platform.rounds.fold(title = "The conversation", content = @`
  <div class="lines">@for(var line : view.conversation().lines())<p class="${line.candidate() ? "me" : null}"><b>${line.candidate() ? "You" : "Interviewer"}</b> ${line.text()}</p>@endfor</div>`)
`)
