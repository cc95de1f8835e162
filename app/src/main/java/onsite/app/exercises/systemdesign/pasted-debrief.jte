@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.systemdesign.UnsimulatedDebrief view
!{var next = view.parts().flatMap(it -> it.next());}
@template.platform.answers.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), next = @`
  @if(next.isPresent())@template.platform.registry.next(next = next.get(), size = "small")@endif
`, moment = @`
  <div class="sections unsimulated">
    <p id="unsimulated">This design wasn't simulated. To put a design under load, use <a href="/simulator">the simulator</a>.</p>
    @if(!view.untold().isEmpty())
    <section id="untold">
      @if(view.over().responses().hasSpoken())
      <h2>What the interviewer knew</h2>
      <p>Did you find out all of this?</p>
      @else
      <h2>What the interviewer didn't tell you</h2>
      <p>Would your design change if you had known this?</p>
      @endif
      <ul>
        @for(String fact : view.untold())<li>${fact}</li>@endfor
      </ul>
    </section>
    @endif
    @if(view.rating().isPresent())@template.platform.practice.rate(rate = view.rating().get())@endif
  </div>
  @template.platform.answers.slot(chrome = chrome, subject = view.over().mockRound())
`, more = @`
  @if(view.picture().isPresent())
    @template.platform.answers.fold(title = "Your design", id = "design", content = @`@template.platform.drawing.canvas(canvas = view.picture().get())`)
  @endif
  @if(view.parts().isEmpty())
  @template.platform.answers.fold(title = "The conversation", id = "conversation", content = @`
    <div class="lines">
      @for(var line : view.over().lines())<p class="${line.byCandidate() ? "me" : null}"><b>${line.label()}</b> ${line.words()}</p>@endfor
    </div>
  `)
  @endif
`)
