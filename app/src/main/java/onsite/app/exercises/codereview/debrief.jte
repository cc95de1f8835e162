@import onsite.app.exercises.codereview.ReviewDebrief
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ReviewDebrief view
@template.platform.rounds.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), moment = @`${view.help()}`, next = @`
  @if(view.onward().isPresent())
  @template.platform.rounds.onward(address = view.onward().get())
  @elseif(view.next().isPresent())
  @template.platform.practice.next(next = view.next().get(), size = "small")
  @endif
`, more = @`
  @for(var each : view.reviews())
  @template.platform.rounds.fold(title = "The code for " + each.name(), content = @`
    @template.platform.editor.source(label = each.name(), language = each.review().program().language().id(), source = each.review().program().source())
    @template.exercises.codereview.shown(review = each.review())`)
  @endfor
`)
