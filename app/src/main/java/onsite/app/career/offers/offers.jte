@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.ExerciseThumbnail
@import onsite.app.career.offers.OffersView
@param PageLayout chrome
@param OffersView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs ${view.offers().isEmpty() ? "" : "aside-first"}">
  @template.career.applications.tabs(current = "/offers")
  @if(view.removed().isPresent())
  <form method="post" action="/offers/${view.removed().get().id()}/restore" class="notice row whole" role="status">
    You deleted the offer from ${view.removed().get().name()}. <button class="small">${Icons.of("undo-2")}Undo</button>
  </form>
  @endif
  @for(var doubt : view.doubts())
  <p class="notice bad whole">Check your ${doubt.name()} offer. ${doubt.question()} <a href="/offers/${doubt.id()}">Open it</a></p>
  @endfor
  @if(view.showsExamples())
  <p class="notice whole" id="examples">These offers are made up. Once you <a href="/offers/new">add your own</a>, Onsite stops comparing them.</p>
  @endif
  @if(view.offers().isEmpty())
  <form method="post" action="/offers/examples" class="whole">
    <h1 class="unseen">Offers</h1>
    @template.platform.html.panel(
        eyebrow = "No offers yet",
        title = "What does it really pay?",
        text = "Enter an offer to see what it pays each year, and what to ask for.",
        sketch = ExerciseThumbnail.named("offer"),
        actions = @`<a class="button primary big" href="/offers/new">Add an offer</a> <button class="link or">Try it with three examples</button>`)
  </form>
  <section class="whole" aria-labelledby="waiting">
    <div class="list-head"><h2 id="waiting">While you wait for one</h2></div>
    <ul class="tasks">
      <li><a href="/pay"><span class="name">See what companies pay</span> <small>Know the range before the recruiter calls.</small></a></li>
      <li><a href="/negotiation"><span class="name">Practice negotiating</span> <small>How much more can you get?</small><span class="time">5 min</span></a></li>
    </ul>
  </section>
  @else
  <section aria-labelledby="claim">
    <h1 id="claim">@for(String line : view.headline())<span class="line">${line}</span> @endfor</h1>
    <div id="outcomes" class="prose" hidden="${view.outcomes().isEmpty()}">@for(String outcome : view.outcomes())<p>${outcome}</p>@endfor</div>
    @if(view.rates().isPresent() && view.rates().get().isOpen())<div class="folds missing-rates">@template.career.offers.rates(rates = view.rates().get())</div>@endif
    <div id="averages" class="narrow-only" hidden="${view.offers().size() < 2}">
      <p class="muted">Average pay per year</p>
      <dl class="lengths">
        @for(var offer : view.ranked())
        <div><dt>${offer.name()}@if(offer.belowLimit())<br><small class="complaint">Below your limit</small>@endif</dt>
          <dd>@if(offer.share() > 0)<progress max="100" value="${offer.share()}" aria-hidden="true"></progress>@endif${offer.average()}</dd></div>
        @endfor
      </dl>
    </div>
    <details class="fold" id="years" open data-wide="${view.offers().size() > 1 ? "true" : null}">
      <summary class="narrow-only" hidden="${view.offers().size() < 2}"><h2 class="what">Year by year</h2><span class="much">Terms and editing</span></summary>
    <form action="/offers" class="chart-key" data-parts="claim outcomes averages offers basis ask">
      <span class="swatch cash"></span>Cash <span class="swatch stock"></span>Stock <span class="swatch mean"></span>Average
      <label>Share price <select name="price">@for(var price : view.prices())<option value="${price.percent()}" selected="${price.chosen()}">${price.name()}</option>@endfor</select></label>
      <button class="small">Show</button>
    </form>
    <div class="offers" id="offers">
      @for(var offer : view.ranked())
      <section class="offer" aria-labelledby="o-${offer.id()}">
        <h2 id="o-${offer.id()}">${offer.name()} <span class="hint-line">${offer.level()}</span></h2>
        @template.career.offers.years(offer = offer)
        <p>@for(String note : offer.notes())@if(offer.weak() && note.equals(offer.notes().get(0)))<b>${note}</b>@else${note}@endif @endfor</p>
        <details class="more"><summary>Terms</summary><dl class="pairs">@for(var fact : offer.facts())<div><dt>${fact.name()}</dt><dd>${fact.value()}</dd></div>@endfor</dl></details>
        <form method="post" class="row">
          <a class="button" href="/offers/${offer.id()}" aria-label="Edit ${offer.name()}">Edit</a>
          <button class="plain" formaction="/offers/${offer.id()}/copy" aria-label="Duplicate ${offer.name()}">Duplicate</button>
          <button class="plain" formaction="/offers/${offer.id()}/remove" aria-label="Delete ${offer.name()}">Delete</button>
        </form>
      </section>
      @endfor
    </div>
    </details>
    <p class="hint-line last" id="basis">${view.basis()}</p>
  </section>
  <aside aria-label="What to ask for">
    <div id="ask">@if(view.question().isPresent())
      @template.platform.html.panel(
          size = "small",
          eyebrow = "Before you compare",
          title = view.question().get().text(),
          text = "Some companies grant the same amount again once a grant has vested. Ask the recruiter, and get it in writing.",
          actions = @`
      <form method="post" action="/offers/${view.question().get().id()}/renews" class="row">
        <button name="renews" value="true">Yes, it renews</button>
        <button name="renews" value="false">No, it's one grant</button>
      </form>`)
    @elseif(view.panel().isPresent())
      !{var panel = view.panel().get();}
      @template.platform.html.panel(size = "small", eyebrow = panel.eyebrow(), title = panel.title(), text = panel.asks().isEmpty() ? panel.hint() : "", actions = @`
      @if(!panel.asks().isEmpty())<ul class="amounts stack">@for(var ask : panel.asks())<li><b>${ask.amount()}</b> ${ask.where()}</li>@endfor</ul>@endif
      <a class="button primary big" href="${panel.practice()}">Practice asking</a>`)
      @if(!panel.asks().isEmpty())<p class="hint-line">${panel.hint()}</p>@endif
    @endif
      <ul class="shortcuts">
        <li><a href="${view.panel().map(panel -> panel.letter()).orElse("/counter-offer")}">Write a counteroffer</a></li>
        @if(view.panel().isEmpty())
        <li><a href="/negotiation">Practice negotiating</a></li>
        @else
        @for(var other : view.panel().get().others())
        <li><a href="${other.value()}">Ask ${other.name()} instead</a></li>
        @endfor
        @endif
        <li><a href="/offers/new">Add another offer</a></li>
      </ul>
    </div>
  </aside>
  <div class="folds whole">
    @if(view.rates().isPresent() && !view.rates().get().isOpen())@template.career.offers.rates(rates = view.rates().get())@endif
    @if(!view.setAside().isEmpty())
    @template.platform.html.fold(title = "Examples", note = "Not compared with your offers", content = @`
    <div class="inside stack" id="set-aside">
      @for(var example : view.setAside())
      <form method="post" action="/offers/${example.id()}/remove" class="row">
        <a href="/offers/${example.id()}">${example.name()}</a>
        <button class="plain" aria-label="Delete ${example.name()}">Delete</button>
      </form>
      @endfor
    </div>`)
    @endif
    @for(var exits : view.exits())
    @template.platform.html.fold(title = "If " + exits.name() + " sells for…", note = "What your options pay", content = @`
    <div class="inside reading">
      <div class="table-frame" tabindex="0" role="group" aria-label="What your options pay"><table class="dense">
        <thead><tr><th scope="col">Sale price</th>@for(String year : exits.years())<th scope="col" class="number">${year}</th>@endfor</tr></thead>
        <tbody>@for(var sale : exits.sales())<tr><th scope="row">${sale.price()}</th>@for(String amount : sale.amounts())<td class="number">${amount}</td>@endfor</tr>@endfor</tbody>
      </table></div>
      <p>@if(exits.chance().isEmpty())How likely is that? <a href="/offers/${exits.id()}#exits">Enter your estimate</a>@else${exits.chance()}@endif</p>
      <p class="hint-line">${exits.assumes()}</p>
    </div>`)
    @endfor
    @template.platform.html.fold(title = "Besides money", note = "Rate each from 1 to 5", content = @`
    <form method="post" action="/offers/weights" class="inside" id="fit">
      <div class="table-frame" tabindex="0" role="group" aria-label="Ratings, where 5 is best"><table class="dense">
        <thead><tr><th scope="col">What matters</th><th scope="col">Weight</th>@for(var offer : view.offers())<th scope="col">${offer.name()}</th>@endfor</tr></thead>
        <tbody>@for(var each : onsite.app.career.offers.OfferFitScore.CRITERIA)
          <tr><th scope="row">${each.name()}</th>
            <td>
              <input type="hidden" name="weight-${each.id()}-was" value="${view.fit().weight(each)}">
              <select name="weight-${each.id()}" aria-label="How much it matters: ${each.name()}">
                @for(int weight = 0; weight <= 5; weight++)
                <option value="${weight}" selected="${weight == view.fit().weight(each)}">${weight == 0 ? "None" : String.valueOf(weight)}</option>
                @endfor
              </select>
            </td>
            @for(int i = 0; i < view.offers().size(); i++)
            <td>
              <input type="hidden" name="rate-${each.id()}-${view.offers().get(i).id()}-was" value="${view.fit().rating(each, view.offers().get(i).id())}">
              <select name="rate-${each.id()}-${view.offers().get(i).id()}" aria-label="${each.name()} at ${view.offers().get(i).name()}">
                @for(int rating = 0; rating <= 5; rating++)
                <option value="${rating}" selected="${rating == view.fit().rating(each, view.offers().get(i).id())}">${rating == 0 ? "–" : String.valueOf(rating)}</option>
                @endfor
              </select>
            </td>
            @endfor
          </tr>
        @endfor</tbody>
        <tfoot><tr><th scope="row">Weighted average</th><td></td>@for(var offer : view.offers())!{String fit = view.fit().score(offer.id());}<td>${fit.isEmpty() ? "–" : fit}</td>@endfor</tr></tfoot>
      </table></div>
      <p class="row"><button>Save ratings</button></p>
    </form>`)
  </div>
  @endif
</div>
`)
