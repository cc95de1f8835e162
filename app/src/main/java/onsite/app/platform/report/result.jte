@import onsite.app.platform.html.Icons
@import onsite.app.platform.report.SubmissionResultView
@param SubmissionResultView result
!{gg.jte.Content said = @`
@if(!result.message().isEmpty() && result.messages().isEmpty())
<p class="say">${result.solved() ? "In the follow-up: " : ""}@if(result.line().isPresent())<button type="button" class="small at"
  data-line="${result.line().get()}" data-column="0" data-severity="error"
  data-text="${result.message()}">Line ${result.line().get()}</button> @endif${result.message()}</p>
@endif
`;}
@template.platform.report.frame(
    id = result.id(),
    scope = result.scope(),
    language = result.language(),
    verdict = result.verdict(),
    pending = result.pending(),
    explaining = result.explaining(),
    gist = result.gist(),
    fallback = result.fallback(),
    messages = result.messages(),
    next = result.next().filter(it -> !result.hasFinding()),
    solution = result.solved() && result.hinted() ? result.address() : "",
    evidence = @`
!{boolean showsAnswer = result.verdict().get().tone().equals("v-wa") && !result.evidence().isEmpty() && result.explaining().isEmpty();}
@if(!result.comesBack().isEmpty())<p class="hint-line" id="comes-back">${result.comesBack()}</p>@endif
@if(result.pasted().isPresent())
<div class="row" id="tests-by">
  <span class="hint-line">${result.pasted().get().caveat()}</span>
  @if(!result.pasted().get().dispute().isEmpty())<a href="${result.pasted().get().dispute()}">Dispute this test</a>@endif
</div>
@endif
@if(!showsAnswer)${said}@endif
@if(result.explaining().isEmpty())
@for(var evidence : result.evidence())
@if(evidence == result.evidence().getFirst())
<section>
  <h2>${evidence.title()}</h2>
  @template.platform.report.evidence(evidence = evidence)
  @if(result.hinted() && !result.solved())<a class="button plain small" href="${result.address()}#interview" data-hint>${Icons.of("lightbulb")}Get a hint</a>@endif
  @if(showsAnswer)${said}@endif
</section>
@else
<details class="more"><summary>${evidence.title()}</summary>@template.platform.report.evidence(evidence = evidence)</details>
@endif
@endfor
@template.platform.report.printed(text = result.printed())
@if(result.statement().isPresent())
!{var stated = result.statement().get();}
<p class="stated">@if(stated.compared())<span class="verdict ${stated.tone()}">${stated.svg()}${stated.words()}</span> @endif<span>${stated.reason()}</span></p>
@endif
@if(result.slow() && result.growth().isPresent())
<section><h2>Time by input size</h2>@template.platform.report.growth(chart = result.growth().get())</section>
@endif
@if(result.hasFinding() && result.next().isPresent())@template.platform.registry.next(next = result.next().get(), size = "low")@endif
@template.platform.report.offer(problems = result.variations())
@if(!result.cases().isEmpty())
@template.platform.report.cases(cases = result.cases())
@elseif(!result.facts().isEmpty())
<div class="folds">@template.platform.html.fold(title = "Measurements", id = "measurements", content = @`
  <div class="inside blocks">
    <dl class="facts-list">@for(var fact : result.facts())<dt>${fact.name()}</dt><dd>${fact.value()}</dd>@endfor</dl>
    @if(!result.slow() && result.growth().isPresent())<section><h3>Time by input size</h3>@template.platform.report.growth(chart = result.growth().get())</section>@endif
    @if(result.memory().isPresent())<section><h3>Memory by input size</h3>@template.platform.report.growth(chart = result.memory().get())</section>@endif
  </div>
`)</div>
@endif
@elseif(result.hasFinding() && result.next().isPresent())
@template.platform.registry.next(next = result.next().get(), size = "low")
@endif
`)
