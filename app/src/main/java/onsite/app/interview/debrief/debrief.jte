@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.interview.debrief.RoundDebrief view
!{var parts = view.parts();}
@template.platform.rounds.debrief(chrome = chrome, view = view.debrief(), counts = view.result().counts(), later = view.onward().orElse(null), next = @`
  @if(view.onward().isPresent())@template.platform.rounds.onward(address = view.onward().get())
  @elseif(view.next().isPresent())@template.platform.practice.next(next = view.next().get(), size = "small")@endif
`, moment = @`
  @if(!view.result().settled())<p class="notice warn">The judge is still working on your code, so this result may change. <a href="${view.round().address()}">Check again</a></p>@endif
  @if(view.failing().isPresent())<div class="evidence failing"><section>@template.platform.submissions.evidence(evidence = view.failing().get())</section></div>@endif
  @if(!view.round().remark().isEmpty())<dl class="moment"><div><dt>Interviewer</dt><dd class="asks">${view.round().remark()}</dd></div></dl>@endif
  @template.platform.answers.slot(chrome = chrome, subject = view.round().address().substring(view.round().address().lastIndexOf('/') + 1))
`, more = @`
  @template.interview.debrief.help(help = view.help())
  @for(var attempt : view.stages())@for(int stage : attempt.numbers())
  !{var rework = attempt.rework(stage); String title = attempt.timing().noun() + " " + stage + ": what you changed";}
  @if(rework.isPresent())@template.platform.rounds.fold(title = title, content = @`@template.platform.editor.changes(view = rework.get().diff(), label = title)`)@endif
  @endfor@endfor
  @for(var part : parts)
  @template.platform.rounds.fold(title = parts.size() > 1 ? part.name() : "Your answer and a strong one", open = part.open(), content = @`
    @template.platform.rounds.scores(rows = part.rows())
    @if(part.withheld() || part.strong().isEmpty())
    <p class="asks">${part.yours().isBlank() ? "You took no notes." : part.yours()}</p>
    @else
    @template.platform.rounds.compared(yours = part.yours(), strong = part.strong())
    @endif
    @if(part.withheld())@template.platform.rounds.withheld(view = view.reading())@endif
    @if(!part.stories().isEmpty())<p>${part.stories()} <a href="/stories">Your stories</a></p>@endif
    @if(!part.followUps().isEmpty() && !part.withheld())
    <h3>Follow-up questions</h3>
    <ul class="plain-list">@for(var each : part.followUps())<li>${each.question()}<div class="prose muted">${onsite.app.platform.web.Markdown.render(each.answer())}</div></li>@endfor</ul>
    @endif
  `)
  @endfor
  @if(!parts.isEmpty())
  @template.platform.rounds.fold(title = "The conversation", id = "conversation", content = @`
    @for(var part : parts)
    @template.interview.conversation.lines(lines = part.lines())
    @if(!part.stages().isEmpty())<p class="hint-line">Time by stage: ${part.stages()}</p>@endif
    @endfor
  `)
  @endif
  @if(view.rubric().isPresent())
  @template.platform.rounds.fold(title = "Grade yourself", id = "own-grades", content = @`
    <form method="post" action="${view.round().address()}/grade" class="stack">
      <p class="hint-line">These are the criteria that interviewers use. Your own grades don't change the result.</p>
      @template.interview.mock.grades(rubric = view.rubric().get(), chosen = view.round().self())
      <div class="row"><button>Save grades</button></div>
    </form>
  `)
  @endif
`)
