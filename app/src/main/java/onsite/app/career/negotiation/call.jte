@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.career.negotiation.RecruiterCallView
@param PageLayout chrome
@param RecruiterCallView view
@template.platform.web.layout(chrome = chrome, top = @`
<header class="top">
  <h1 class="brand">${Icons.of("circle-check")}<span>${view.practice().setup().company()} offer</span></h1>
  <ol class="road" aria-label="Days until the deadline">
    @for(var day : view.days())
    <li class="${day.done() ? "done" : null}" aria-current="${day.today() ? "date" : null}">
      <span>@if(day.done())${Icons.of("check")}@endif${day.name()}</span>
      <progress max="2" value="${day.done() ? 2 : day.today() ? 1 : 0}"
          aria-label="${day.name()}${day.done() ? ": over" : ""}"></progress>
    </li>
    @endfor
  </ol>
  !{var left = RecruiterCallView.left(view.practice().state());}
  <p class="clock left"><strong class="time">${left.number()}</strong> <span class="unit">${left.unit()}</span></p>
  <a class="button" href="/negotiation">Pause</a>
</header>
`, content = @`
<div class="panes deal">
  <section class="call" aria-label="Call with ${view.practice().setup().recruiter().person()}">
    <div class="so-far" role="log" aria-label="Conversation" tabindex="0">
      <div class="dialogue">@template.career.negotiation.talks(
          talks = RecruiterCallView.talks(view.practice()),
          person = view.practice().setup().recruiter().person())</div>
    </div>
    <div class="replies">
      <p class="hint-line row narrow-only">@for(var row : view.rows())@if(!row.none())<span>${row.name()} <b>${row.now()}</b></span> @endif@endfor</p>
      @if(view.takesWords())@template.career.negotiation.own-words(chrome = chrome, view = view)@endif
      @if(view.takesWords() && !view.own().isProposed())
      <details class="more" id="menu" open="${!view.own().failure().isEmpty() || view.sent().hasComplaints()}">
        <summary>Choose a reply instead</summary>
        @template.career.negotiation.menu(view = view, isMain = false)
      </details>
      @else
      @template.career.negotiation.menu(view = view, isMain = true)
      @endif
    </div>
  </section>
  <aside class="learned" aria-label="What you know">
    <h2>On the table</h2>
    <dl class="pairs">
      @for(var row : view.rows())
      <div><dt>${row.name()}</dt><dd>@if(row.changed())<span class="hint-line">${row.first()} →</span> @endif${row.now()}</dd></div>
      @endfor
      @for(var row : view.others())
      <div><dt>${row.name()}</dt><dd>${row.now()}</dd></div>
      @endfor
    </dl>
    <p class="hint-line">We made up the market data for this practice.</p>
    @if(!view.practice().told().isEmpty())
    <h2 class="last">What ${view.practice().setup().recruiter().person()} told you</h2>
    <div class="prose">@for(String each : view.practice().told())<p>${each}</p>@endfor</div>
    @endif
    @if(!view.practice().unknown().isEmpty())
    <h2 class="last">What you don’t know yet</h2>
    <div class="prose muted"><ul>@for(String each : view.practice().unknown())<li>${each}</li>@endfor</ul></div>
    @endif
  </aside>
</div>
`)
