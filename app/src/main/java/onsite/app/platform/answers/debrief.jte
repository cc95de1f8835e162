@import onsite.app.platform.answers.DebriefView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param DebriefView view
@param gg.jte.Content next
@param gg.jte.Content moment = null
@param gg.jte.Content more = null
@param boolean counts = true
@param onsite.app.platform.answers.DebriefParts parts = null
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside debrief">
  <section aria-labelledby="outcome">
    <p class="muted">${view.subject()}</p>
    @if(parts != null)
      ${parts.head()}
      ${parts.text()}
    @else
      <div id="result" class="result-line">
        @if(!view.verdict().isEmpty())<p id="verdict">${view.verdict()}.</p>@endif
        <h1 id="outcome">@for(String line : view.headline())<span class="line">${line}</span> @endfor</h1>
      </div>
      @if(view.weakest().isPresent())
      <div id="weakest">
        @if(view.weakest().get().measured().isEmpty())
        <h2>Next time</h2>
        <p>${view.weakest().get().advice()}</p>
        @else
        <h2>Your weakest moment <span class="muted">${view.weakest().get().time()}</span></h2>
        <p>${view.weakest().get().measured()}</p>
        <p class="muted">${view.weakest().get().advice()}</p>
        @endif
      </div>
      @endif
    @endif
    ${moment}
  </section>
  <div class="debrief-side">
    <div id="next-step">${next}</div>
    @if(parts != null)${parts.facts()}@endif
    <aside aria-labelledby="back">
      <div class="list-head"><h2 id="back">Look back</h2></div>
      <ul class="shortcuts">
        @for(var link : view.links())
        <li>
          <a href="${link.address()}">${link.name()}</a>
          <span>${link.note()}</span>
        </li>
        @endfor
        @if(parts != null && parts.round().isPresent() && chrome.visitor().hasTeachers())
          <li><a href="/shared/${parts.round().get().text()}">Ask your teachers</a></li>
        @endif
        <li><a href="/mocks#debriefs">All debriefs</a></li>
        !{var delete = onsite.app.platform.web.TrashLink.deleteDebriefed(chrome.path());}
        @if(delete.isPresent())<li><a href="${delete.get()}">Delete…</a></li>@endif
      </ul>
    </aside>
  </div>
  @if(parts != null)
    <div id="details">
      ${parts.coach()}
      <div class="folds">${parts.lines()}${more}</div>
    </div>
  @else
    <section aria-labelledby="score" id="points">
      <div class="list-head"><h2 id="score">${view.result()}</h2><p class="muted" id="guessed">${view.guess()}</p></div>
      @if(!view.why().isEmpty())<p class="lead" id="why">${view.why()}</p>@endif
      @if(counts)@template.platform.answers.scores(rows = view.rows())@endif
      @if(more != null)<div class="folds">${more}@if(!counts && !view.rows().isEmpty())@template.platform.answers.fold(
          title = "What Onsite recorded",
          content = @`@template.platform.answers.scores(rows = view.rows())`)@endif</div>@endif
    </section>
  @endif
</div>
`)
