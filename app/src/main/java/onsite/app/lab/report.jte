@import onsite.app.lab.LabReport
@import onsite.app.lab.LabOutcome
@param LabReport view
@template.submissions.frame(id = view.id(), language = view.language(), scope = view.scope(), verdict = view.verdict(), pending = view.pending(), gist = view.outcome().map(LabOutcome::gist).orElse(""), messages = view.messages(), next = view.next(), solution = view.passed() ? view.editor() : "", explaining = view.explaining() ? "Finding the shortest story…" : "", evidence = @`
!{LabOutcome outcome = view.outcome().get();}
@if(view.stage().isPresent())
!{var next = view.stage().get();}
@template.web.panel(size = "low", eyebrow = "Up next", note = next.note(), title = next.title(), actions = @`<a class="button primary big" href="${next.address()}">Start stage ${next.number()}</a>`)
@endif
@if(!view.failed() && !outcome.sentence().isEmpty())<p class="say">${outcome.sentence()}</p>@endif
@if(!view.failed() && !outcome.caveat().isEmpty())<p class="say">${outcome.caveat()}</p>@endif
@if(!outcome.grades().isEmpty())
<section aria-labelledby="grades-title">
  <h2 id="grades-title">What it costs</h2>
  <div class="costs-frame" role="group" aria-labelledby="grades-title" tabindex="0"><table class="costs">
    <thead><tr><th scope="col">Lower is better</th><th scope="col">Yours</th><th scope="col">Ours</th>@for(var other : view.benchmarks())<th scope="col">${other.name()}</th>@endfor</tr></thead>
    <tbody>@for(var grade : outcome.grades())<tr><th scope="row">${grade.label()}</th><td>${grade.yours()}</td><td>${grade.ours()}</td>@for(var other : view.benchmarks())<td>${grade.of(other)}</td>@endfor</tr>@endfor</tbody>
  </table></div>
  @if(!view.benchmarks().isEmpty())<p class="hint-line">All of them ran under the same load. ${view.hasAlternatives() ? "The Solution tab has their code." : "The explanation after the last stage says why they differ."}</p>@endif
</section>
@endif
@if(view.story().isPresent())
<section class="tall">
  <h2 class="told">${view.failed() ? outcome.sentence() : "What your servers did"}</h2>
  @if(view.failed())
  <p class="hint-line">${view.needs()} If you're stuck, the Interview tab has hints.</p>
  @if(!outcome.caveat().isEmpty())<p class="notice warn">${outcome.caveat()}</p>@endif
  @endif
  <div class="row replaying">
    <a class="button small" href="${view.editor()}&amp;replay=${view.id()}" data-replay="${view.id()}">${view.failed() ? "Try your fix on it" : "Try your code on it"}</a>
    <form method="post" action="${view.page()}/replay"><button class="small">Run this story again</button></form>
    @if(outcome.line() > 0)<button type="button" class="small at" data-line="${outcome.line()}" data-column="0" data-severity="error" data-text="${outcome.sentence()}">Line ${outcome.line()}</button>@endif
    <a class="own-page" href="${view.page()}">Open the story</a>
    <span class="hint-line">In your terminal: <code>./onsite lab replay ${view.id()} [FILE]</code></span>
  </div>
  @template.lab.story(view = view.story().get())
</section>
@endif
`)
