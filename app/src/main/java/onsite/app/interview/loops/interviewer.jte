@import onsite.app.platform.web.PageLayout
@import onsite.app.interview.loops.InterviewerView
@param PageLayout chrome
@param InterviewerView view
@template.platform.web.layout(chrome = chrome, script = "interviewer.js", content = @`
<div class="session-page" id="interviewer" data-token="${view.token()}">
  <header class="session-head">
    <div class="row">
      <h1>Interviewing for ${view.loop().company()}</h1>
      <span class="muted">${view.loop().loop().level().label()}</span>
      <span class="presence" id="presence" role="status" data-there="${view.candidateThere() ? "true" : "false"}">${view.candidateThere() ? "The candidate is here" : "The candidate is away"}</span>
    </div>
    <div id="rounds">
    @if(view.rounds().size() > 1)
    <nav class="subnav" aria-label="Rounds">@for(var tab : view.rounds())<a href="${tab.address()}" aria-current="${tab.shown() ? "page" : null}">${tab.label()}</a>@endfor</nav>
    @endif
    </div>
    @if(!view.style().isEmpty())
    <details class="more"><summary>How this company interviews</summary><ul class="plain-list">@for(String line : view.style())<li>${line}</li>@endfor</ul></details>
    @endif
  </header>
  <div id="round" data-number="${view.round().isPresent() ? view.round().get().timer().round().plan().number() : 0}"
    data-over="${view.round().isPresent() && view.round().get().timer().round().ended() ? "true" : null}">
  @if(view.round().isEmpty())
  <div class="empty"><strong>No round yet</strong><p>You'll see the script here when the candidate starts a round.</p></div>
  @else
  @template.interview.loops.script(view = view, round = view.round().get())
  @endif
  </div>
</div>
`)
