@import onsite.app.codereview.ReviewDebrief
@import onsite.app.web.PageLayout
@param PageLayout chrome
@param ReviewDebrief view
@template.rounds.debrief(chrome = chrome, view = view.shared(), next = @`
  @if(view.onward().isPresent())@template.rounds.onward(address = view.onward().get())@elseif(view.next().isPresent())@template.practice.next(next = view.next().get(), size = "small")@endif
`, more = @`
  @for(var each : view.reviews())
  @template.rounds.fold(title = "The code for " + each.name(), content = @`
    @template.editor.source(label = each.name(), language = each.review().program().language().id(), source = each.review().program().source())
    @template.codereview.shown(review = each.review())`)
  @endfor
`)
