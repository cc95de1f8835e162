@param java.util.List<onsite.app.interview.debrief.HelpView> help
@if(!help.isEmpty())
@template.platform.answers.fold(title = "The help you got", id = "help", open = true, content = @`
  <div class="lines">
    @for(var each : help)
    <div><b>${each.at()} · ${each.label()}</b><div class="prose">${each.words()}</div></div>
    @endfor
  </div>
`)
@endif
