@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.interview.debrief.DebriefPage view
!{var debrief = view.debrief(); var round = debrief.round(); var sections = view.sections();}
@template.platform.answers.debrief(
    chrome = chrome,
    view = debrief.view(),
    parts = view.parts(),
    next = @`
  @if(debrief.onward().isPresent())@template.platform.answers.onward(address = debrief.onward().get())
  @elseif(view.parts().next().isPresent())@template.platform.registry.next(next = view.parts().next().get(), size = "small")@endif
`, moment = @`
  @for(var section : sections)
    @if(section.canSave())
      <form method="post" action="${round.address()}/stories/${section.item()}/save" class="row told" data-once>
        <button>Save this story</button>
        @if(sections.size() > 1)<span class="hint-line">${section.name()}</span>@endif
      </form>
    @endif
  @endfor
  @template.platform.answers.slot(chrome = chrome, subject = round.id().text())
`, more = @`
  @for(var section : sections)
    @template.platform.answers.fold(
        title = sections.size() > 1 ? section.name() + ": a strong answer" : "A strong answer",
        content = @`@template.interview.debrief.section(part = section)`)
  @endfor
  @for(var comparison : view.comparisons())
    @template.platform.answers.fold(title = "Your design and a good one", open = true, content = @`${comparison}`)
  @endfor
  @if(debrief.failing().isPresent())
    @template.platform.answers.fold(title = "An input that your code failed on", content = @`
      @template.interview.debrief.failed-test(test = debrief.failing().get())
    `)
  @endif
  @template.interview.debrief.help(help = debrief.help())
  @for(var attempt : debrief.stages())@for(int stage : attempt.numbers())
    !{var rework = attempt.rework(stage); String title = attempt.timing().noun() + " " + stage + ": what you changed";}
    @if(rework.isPresent())@template.platform.answers.fold(title = title, content = @`@template.platform.editor.changes(view = rework.get().diff(), label = title)`)@endif
  @endfor@endfor
`)
