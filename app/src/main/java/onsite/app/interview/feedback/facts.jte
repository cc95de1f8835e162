@param java.util.List<onsite.debrief.Fact> facts
@param String title = "What Onsite measured"
@if(!facts.isEmpty())
<section id="facts" aria-labelledby="facts-title">
  <div class="list-head"><h2 id="facts-title">${title}</h2></div>
  <dl class="measured">
    @for(var fact : facts)
      <div>
        <dt>${fact.name()}@if(fact.assumed()) <span class="muted">(assumed)</span>@endif</dt>
        <dd class="amount">${fact.value()}</dd>
        @for(String line : fact.text().lines().toList())<dd>${line}</dd>@endfor
      </div>
    @endfor
  </dl>
</section>
@endif
