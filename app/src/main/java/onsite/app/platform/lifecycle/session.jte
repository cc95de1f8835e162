@import onsite.app.platform.lifecycle.RetiredPages
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param RetiredPages.View view
@template.platform.answers.debrief(chrome = chrome, view = view.debrief(), parts = view.round().orElse(null), moment = @`
  <p class="muted" id="retired">
    You started this <time datetime="${view.began().iso()}">on ${view.began().exact()}</time>.
    Onsite no longer offers it, but your work is all here.
  </p>
  ${view.help()}
`, next = @`
  @if(view.onward().isPresent())@template.platform.answers.onward(address = view.onward().get())@endif
`, more = @`
  @if(!view.session().conversation().isEmpty())
  @template.platform.answers.fold(title = "The conversation", content = @`
    <div class="lines">
      @for(var message : view.session().conversation())
      <p class="${message.speaker().equals("You") ? "me" : null}"><b>${message.speaker()}</b> ${message.text()}</p>
      @endfor
    </div>`)
  @endif
  @for(var part : view.session().parts())
  @template.platform.answers.fold(title = part.title(), content = @`
    @for(var item : part.items())
    <h3>${item.label()}</h3>
    @if(item.language().isEmpty())
    <p>${item.text()}</p>
    @else
    @template.platform.editor.source(label = item.label(), language = item.language(), source = item.text())
    @endif
    @endfor`)
  @endfor
`)
