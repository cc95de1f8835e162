@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.app.interview.mock.MockHomeView
@param PageLayout chrome
@param MockHomeView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <h1 class="unseen">Mock interviews</h1>
  @if(view.round().isPresent())
  @template.platform.html.panel(
      eyebrow = "From your plan",
      title = "Mock round: " + view.round().get().kind().label(),
      note = view.round().get().length(),
      text = "The clock starts when you do.",
      sketch = ExerciseThumbnail.named("mock"),
      actions = @`<form action="/mocks/ready"><button class="primary big" name="type" value="${view.round().get().kind().id()}">Start</button></form>`)
  @elseif(view.open().isPresent())
  !{var open = view.open().get();}
  @template.platform.html.panel(
      eyebrow = "Up next",
      note = open.state(),
      title = open.title(),
      text = "Pick up your mock interview where you left off.",
      sketch = ExerciseThumbnail.named("mock"),
      actions = @`<a class="button primary big" href="${open.address()}">Continue</a>`)
  @elseif(view.offer().isPresent())
  !{var mine = view.offer().get();}
  @template.platform.html.panel(
      eyebrow = view.past().isEmpty() ? "Start here" : "Up next",
      note = mine.length(),
      title = mine.name(),
      text = mine.contents(),
      sketch = ExerciseThumbnail.named("mock"),
      actions = @`
        <form method="post" action="/mocks">
          <input type="hidden" name="company" value="${mine.company().slug().text()}">
          @if(mine.stage().isPresent())<input type="hidden" name="stage" value="${mine.stage().get().id()}">@endif
          <input type="hidden" name="level" value="${view.level()}">
          <input type="hidden" name="seed" value="${view.seed()}">
          <button class="primary big">Start</button>
        </form>
        <a class="or" href="#other-companies">Pick another company</a>`)
  @else
  @template.platform.html.empty(title = "No companies", text = "The content folder has no companies.", action = "See what's wrong", address = "/setup")
  @endif
  <aside aria-labelledby="short">
    <h2 id="short">Just one round</h2>
    <form action="/mocks/ready">
      <ul class="shortcuts" id="needed-rounds">
        @template.interview.loops.choices(choices = view.needed())
      </ul>
      <details class="more" id="other-rounds">
        <summary>More kinds of round</summary>
        <ul class="shortcuts">
          @template.interview.loops.choices(choices = view.others())
          <li><a href="/paste">Your résumé, or a question that you paste</a></li>
          <li><a href="/together">With a friend</a><span>45 min</span></li>
          <li><a href="/negotiation">Negotiate an offer</a><span>5 min</span></li>
        </ul>
      </details>
    </form>
  </aside>
  @if(!view.past().isEmpty())
  <section class="whole" id="debriefs" aria-labelledby="past">
    <div class="list-head"><h2 id="past">Your debriefs</h2><a href="/negotiation">Negotiations</a></div>
    @template.interview.mock.past(lines = view.recent())
    @if(!view.older().isEmpty())
    !{var older = chrome.paging().page(view.older(), "/mocks#older");}
    <details class="more" id="older" open="${older.requested()}">
      <summary>${older.total()} older</summary>
      @template.interview.mock.past(lines = older.items())
      @template.platform.html.pager(links = older.links(), name = "Your debriefs")
    </details>
    @endif
  </section>
  @endif
  <section class="whole" id="companies" aria-labelledby="companies-title">
    <div class="list-head"><h2 id="companies-title">Companies</h2></div>
    @if(!view.own().isEmpty())
    <div class="folds" id="own-companies">
      @for(var shown : view.own())@template.interview.loops.company(view = view, shown = shown)@endfor
    </div>
    @endif
    <details class="more" id="other-companies">
      <summary>${view.own().isEmpty() ? "Pick a company" : "Other companies"}</summary>
      <div class="folds">
        @for(var shown : view.companies())@template.interview.loops.company(view = view, shown = shown)@endfor
      </div>
    </details>
  </section>
</div>
`)
