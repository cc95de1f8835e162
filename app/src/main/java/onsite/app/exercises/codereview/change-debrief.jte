@import onsite.app.exercises.codereview.ChangeDebrief
@import onsite.app.platform.html.Markdown
@param onsite.app.platform.web.PageLayout chrome
@param ChangeDebrief view
@template.platform.answers.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), moment = @`${view.help()}`, next = @`
  @if(view.onward().isPresent())
    @template.platform.answers.onward(address = view.onward().get())
  @elseif(view.next().isPresent())
    @template.platform.registry.next(next = view.next().get(), size = "small")
  @endif
`, more = @`
  @for(var review : view.reviews())
    !{var change = review.change();}
    @template.platform.answers.fold(title = change.name(), content = @`
      @for(var fault : change.faults())
        <h3>${change.faults().size() == 1 ? "The fault" : "Fault " + (change.faults().indexOf(fault) + 1)}</h3>
        <div class="prose">${Markdown.render(fault.says())}</div>
        @template.exercises.codereview.run(input = fault.tests().getFirst().input(), expected = fault.tests().getFirst().expected().orElse(""))
      @endfor
      @if(!change.faults().isEmpty())
        <h3>A fix</h3>
        @template.platform.editor.changes(view = ChangeDebrief.fix(change), label = "a fix for “" + change.name() + "”")
      @endif
      <h3>What only looks wrong</h3>
      @for(String decoy : change.decoys())<div class="prose">${Markdown.render(decoy)}</div>@endfor
      <h3>Your review</h3>
      @template.exercises.codereview.files(chrome = chrome, review = review)
    `)
  @endfor
`)
