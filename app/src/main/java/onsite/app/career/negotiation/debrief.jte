@import onsite.app.platform.web.PageLayout
@import onsite.app.career.negotiation.NegotiationResultView
@import onsite.career.negotiation.NegotiationState
@param PageLayout chrome
@param NegotiationResultView view
@template.platform.answers.debrief(chrome = chrome, view = view.debrief(), moment = @`
  @if(view.percent() > 0)
  <svg class="won-share" role="img" aria-label="${view.debrief().result()}">
    <rect class="missing" x="1" y="1" width="99.6%" height="26" rx="4"/>
    <rect width="${view.percent()}%" height="28" rx="4"/>
  </svg>
  <p class="list-head hint-line"><span>First offer</span> <span>${view.practice().setup().recruiter().person()}’s limit</span></p>
  @endif
`, next = @`
  @if(view.analysis().next().isPresent())
  !{var next = view.analysis().next().get();}
  @template.platform.html.panel(
      size = "small",
      eyebrow = "Up next",
      note = "5 min",
      title = "Go back to " + NegotiationState.dayName(next.day()),
      text = "This time, say: “" + next.instead() + "”",
      actions = @`<form class="row" method="post" action="/negotiation/${view.id()}/replay"><button class="primary big" name="move" value="${next.move()}">Replay from here</button></form>`)
  @else
  @template.platform.html.panel(
      size = "small",
      eyebrow = "Up next",
      note = "5 min",
      title = "Negotiate with someone else",
      text = "Every recruiter responds to different arguments.",
      actions = @`<a class="button primary big" href="/negotiation">Choose a recruiter</a>`)
  @endif
`, more = @`
  @template.platform.html.fold(title = "What each move got you", id = "moves", open = view.debrief().rows().isEmpty(), content = @`
  <div class="inside">
    <ul class="notes">@for(var row : view.moves())
      <li>
        <span class="hint-line">${row.day()}</span>
        !{var gainClass = row.gain() > 0 ? "v-ac" : row.gain() < 0 ? "v-wa" : "unseen";}
        <p>
          “${row.said()}”<br>
          <span class="hint-line">
            <b class="${gainClass}">${row.gained()}</b>
            @if(!row.missed().isEmpty())
            <b class="v-wa">${row.missed()}</b>
            @endif
            ${row.note()}
          </span>
        </p>
      </li>
    @endfor</ul>
    <p class="hint-line">${view.practice().setup().recruiter().person()} is simulated. A real recruiter may have more to give, or less.</p>
  </div>`)
  @template.platform.html.fold(
      title = "The conversation",
      open = view.debrief().rows().isEmpty(),
      content = @`<div class="inside dialogue">@template.career.negotiation.talks(
          talks = onsite.app.career.negotiation.RecruiterCallView.talks(view.practice()),
          person = view.practice().setup().recruiter().person(),
          open = false)</div>`)
`)
