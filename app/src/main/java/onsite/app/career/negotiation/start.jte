@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.app.career.negotiation.NegotiationStartView
@param PageLayout chrome
@param NegotiationStartView view
!{var own = view.own(); var sketch = ExerciseThumbnail.named("negotiation");}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs">
  <div class="whole">
    <h1 class="unseen">Negotiation</h1>
    @if(view.prepared().isPresent())
    !{var call = view.prepared().get();}
    @template.platform.html.panel(
        eyebrow = "Practice negotiating",
        note = "5 min",
        title = "Get more from " + call.setup().company(),
        text = "They’re offering " + call.setup().terms() + ". " + call.rival(),
        sketch = sketch,
        actions = @`
          <form class="row" method="post" action="/negotiation">
            @for(var field : own.values().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
            <button class="primary big">Start</button>
            <a class="or" href="#own">Change the numbers</a>
          </form>`)
    @elseif(view.open().isPresent())
    !{var open = view.open().get();}
    @template.platform.html.panel(
        eyebrow = "Practice negotiating",
        note = open.result(),
        title = open.company() + " offer",
        text = open.person() + " is waiting to hear from you.",
        sketch = sketch,
        actions = @`<a class="button primary big" href="/negotiation/${open.id()}#latest">Continue</a>`)
    @else
    !{var setup = view.next().setup();}
    @template.platform.html.panel(
        eyebrow = "Practice negotiating",
        note = "Made-up offer, 5 min",
        title = setup.company() + " wants to hire you",
        text = setup.recruiter().person() + " is offering " + setup.terms() + ". " + view.next().rival() + " See how much more you can get.",
        sketch = sketch,
        actions = @`
          <form class="row" method="post" action="/negotiation/example">
            <button class="primary big" name="example" value="${view.next().id()}">Start</button>
            <a class="or" href="#own">Use your own offer</a>
          </form>
        `)
    @endif
  </div>
  <div>
    @if(!view.past().isEmpty())
    <div class="list-head"><h2>Your negotiations</h2></div>
    !{var calls = chrome.paging().page(view.past(), "/negotiation");}
    <ul class="tasks">@for(var past : calls.items())
      <li>
        <a href="/negotiation/${past.id()}">
          <span class="name">${past.company()}</span>
          <small>
            with ${past.person()}, <time datetime="${past.at().iso()}" title="${past.at().exact()}">${past.at().words()}</time>
          </small>
          <span class="time">${past.result()}</span>
        </a>
      </li>
    @endfor</ul>
    @template.platform.html.pager(links = calls.links(), name = "Your negotiations")
    @endif
    <div class="folds">
      @template.platform.html.fold(title = "Use your own offer", open = !own.values().isEmpty() || own.hasComplaints(), content = @`
      <form method="post" action="/negotiation" class="fields" id="own">
        @template.career.negotiation.terms(form = own)
        @template.platform.html.field(form = own, name = "rival", label = "Other offer from", hint = "Only if you have one")
        @template.platform.html.field(form = own, name = "rival-average", label = "What it pays per year", example = "335K", hint = "Total, averaged over four years")
        @template.platform.html.field(form = own, name = "current", label = "What you make now", example = "320K", hint = "Total per year. It only helps if it’s more")
        <div class="all">@template.platform.html.select(
            form = own,
            name = "recruiter",
            label = "Negotiate with",
            options = @`
              @for(var recruiter : view.recruiters())
              <option value="${recruiter.id()}"
                  selected="${recruiter == own.recruiter()}">${recruiter.person()}: ${recruiter.title()}</option>
              @endfor
            `)</div>
        <p><button>Start with this offer</button></p>
      </form>`)
      @template.platform.html.fold(title = "What works", note = "Average gain over four years", content = @`
      <div class="inside">
        <dl class="pairs">
          @for(var row : view.outcomes())
          <div><dt><b>${row.strategy().words()}</b>
              @if(row.nothing() > 0)<br><span class="nowrap">No gain ${String.format(java.util.Locale.ROOT, "%,d", row.nothing())} times.</span>@endif
              @if(row.lost() > 0) <span class="nowrap">Offer lost ${row.lost()} times.</span>@endif</dt>
            <dd>${row.averageWords()}</dd></div>
          @endfor
        </dl>
        <details class="more"><summary>We tried each 1,000 times on our simulated recruiters</summary>@for(String each : view.assumptions())<p class="hint-line">${each}</p>@endfor</details>
      </div>`)
    </div>
  </div>
  <aside aria-labelledby="others">
    <h2 id="others">${view.open().isPresent() ? "Start another one" : "Or negotiate with"}</h2>
    <form method="post" action="/negotiation/example"><ul class="notes">@for(var call : view.others())
      !{var caller = call.setup().recruiter();}
      <li>
        <p>
          <button class="link" name="example"
              value="${call.id()}">${caller.person()} from ${call.setup().company()}</button><br>
          <span class="hint-line">${caller.title()}</span>
        </p>
      </li>
    @endfor</ul></form>
  </aside>
</div>
`)
