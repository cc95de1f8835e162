@import onsite.app.platform.web.PageLayout
@import onsite.app.exercises.systemdesign.DesignDebrief
@param PageLayout chrome
@param DesignDebrief view
@template.platform.answers.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), next = @`
  @if(view.onward().isPresent())
  @template.platform.answers.onward(address = view.onward().get())
  @elseif(view.fix().isPresent())
  @template.platform.html.panel(
      eyebrow = "Up next",
      note = "10 min",
      title = "Fix your design",
      text = "Change it, and run it again with the same numbers.",
      size = "small",
      actions = @`
    <form method="post" action="${view.address()}/fix"><input type="hidden" name="dive" value="${view.fix().get()}"><button class="primary big">Fix my design</button></form>`)
  @elseif(view.next().isPresent())
  @template.platform.registry.next(next = view.next().get(), size = "small")
  @endif
`, moment = @`@if(view.picture().isPresent() && view.fix().isPresent())@template.platform.drawing.canvas(canvas = view.picture().get())@endif
  @template.platform.answers.slot(chrome = chrome, subject = view.over().mockRound())
`, more = @`
  @if(!view.over().transcript().help().isEmpty())
  @template.platform.answers.fold(title = "The help you got", id = "help", open = true, content = @`
    <div class="lines">
      @for(var each : view.over().transcript().help())
      <p><b>${view.label(each)}</b> ${each.words()}</p>
      @endfor
    </div>`)
  @endif
  @if(view.picture().isPresent() && view.fix().isEmpty())@template.platform.answers.fold(
      title = "Your design",
      content = @`@template.platform.drawing.canvas(canvas = view.picture().get())`)@endif
  @if(view.hidesAnswers())
  <p>Strong answers open after this round.</p>
  @else
  @template.platform.answers.fold(title = "Your answers next to strong ones", id = "words", content = @`
    @for(var each : view.words())<h3>${each.question()}</h3>@template.platform.answers.compared(yours = each.yours(), strong = each.strong(), blank = each.blank())@endfor`)
  !{var practice = view.over().practice();}
  @if(practice.size() > 0)@template.platform.answers.fold(
      title = "Practice: how does this system work?",
      open = !practice.answers().isEmpty(),
      content = @`@template.exercises.systemdesign.practice(address = view.address(), quiz = practice)`)@endif
  @endif
  @template.platform.answers.fold(title = "The math behind each estimate", content = @`
    <ul class="plain-list">@for(var grade : view.over().sheet().grades())<li><b>${grade.estimate().label()}:</b> ${grade.calculation()}</li>@endfor</ul>`)
  @if(!view.hidesAnswers())
  @template.platform.answers.fold(title = "A design that holds up, for " + view.referenceCost() + " a month", content = @`
    @template.platform.drawing.canvas(canvas = view.referencePicture())
    <pre class="value" tabindex="0" role="group" aria-label="Reference design"><code>${view.reference().text()}</code></pre>`)
  @endif
  @if(view.parts().isEmpty())
  @template.platform.answers.fold(title = "The conversation", id = "conversation", content = @`
    <div class="lines">@for(var line : view.over().lines())<p class="${line.byCandidate() ? "me" : null}"><b>${line.label()}</b> ${line.words()}</p>@endfor</div>`)
  @endif
`)
