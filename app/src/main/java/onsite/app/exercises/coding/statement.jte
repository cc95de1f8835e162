@import onsite.app.platform.registry.TopicNames
@import onsite.app.exercises.coding.ProblemView
@param ProblemView view
@template.platform.report.statement(statement = view.statement(), usable = true)
@if(view.known().isPresent() || !view.problem().similarTo().isEmpty())
<p class="hint-line" id="similar">
  @if(view.known().isPresent())
  A follow-up to <a href="/problems/${view.known().get().slug().text()}">${view.known().get().name()}</a>.
  @endif
  @if(!view.problem().similarTo().isEmpty())
  Similar to ${String.join(" and ", view.problem().similarTo())}.
  @endif
</p>
@endif
@if(view.testsBy().isPresent())
<div class="row" id="pasted">
  @if(view.testsBy().get().runsGeneratedCode())
  <a class="button" href="/interview/${view.problem().slug().text()}">Start a mock round on it</a>
  @endif
  <a href="/pasted-problems/${view.problem().slug().text()}">Edit or delete</a>
</div>
<p class="hint-line">You pasted this question, so it counts as practice, but never toward readiness.</p>
@endif
@template.platform.report.offer(problems = view.followUps())
<div class="folds">
  @template.platform.html.fold(
      title = "Limits",
      content = @`<dl class="inside facts-list">@for(var limit : view.limits())<dt>${limit.name()}</dt><dd>${limit.value()}</dd>@endfor</dl>`)
  @if(view.testsBy().isEmpty())
@template.platform.html.fold(title = view.companies().isEmpty() ? "Topics" : "Topics and companies", id = "related", content = @`
  <dl class="inside facts-list">
    <dt>Uses</dt><dd>@for(var topic : view.topics())${topic.equals(view.topics().getFirst()) ? "" : ", "}<a href="/problems?topic=${topic}">${TopicNames.of(topic)}</a>@endfor</dd>
    @if(!view.companies().isEmpty())
    <dt>May come up at</dt><dd>@for(var company : view.companies())<p><a href="${company.address()}">${company.name()}</a>: the interview guide mentions ${company.about()}</p>@endfor</dd>
    @endif
  </dl>`)
@endif
</div>
