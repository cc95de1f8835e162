@param onsite.debrief.Measured view
<section class="stack" id="result" aria-label="Measurements">
  @if(!view.headline().isEmpty())<p class="lead">${String.join(" ", view.headline())}</p>@endif
  <dl class="facts-list">@for(var fact : view.facts())<dt>${fact.name()}</dt><dd>${fact.value()} ${fact.text()}</dd>@endfor</dl>
</section>
