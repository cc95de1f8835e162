@import onsite.app.exercises.systems.CachePatternPages
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.Markdown
@import onsite.systems.distributedcache.patterns.CachePattern
@import onsite.systems.distributedcache.patterns.PatternResult.Outcome
@param PageLayout chrome
@param CachePatternPages.View view
!{var pattern = view.pattern();}
@template.platform.web.layout(chrome = chrome, script = "pattern.js", content = @`
<div class="page narrow pattern">
  <div>
    <p><a href="/systems/${CachePattern.SYSTEM}#patterns">Distributed cache</a></p>
    <h1>${pattern.name()}</h1>
  </div>
  <div class="prose reading"><p><b>${pattern.question()}</b></p>${Markdown.render(pattern.task())}</div>
  <form id="attempt" autocomplete="off" method="post" action="${CachePatternPages.address(pattern)}" data-parts="result" data-focus="result">
    <label for="code">Your application, in Lua</label>
    <textarea id="code" name="code" class="code" rows="${Math.max(12, (int) view.code().lines().count() + 3)}" wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off">
${view.code()}</textarea>
    @template.platform.web.form-draft(chrome = chrome, name = "pattern." + pattern.slug(), form = "attempt", noun = "code")
    @if(chrome.visitor().inGroup())
    <p class="notice">The checks need a cache on your own computer. Run Onsite there to try your code.</p>
    @else
    <div class="row"><button class="primary" id="check">Check it</button><span class="hint-line" id="progress" role="status"></span></div>
    @endif
  </form>
  <section id="result" tabindex="-1" aria-label="Result">@if(view.result().isPresent())
    !{var result = view.result().get();}
    @if(result.outcome() == Outcome.NOT_CHECKED)
    <p class="notice warn"><b>Not checked.</b> ${result.problem()}</p>
    @else
    <h2>${result.outcome() == Outcome.RIGHT ? "Every check passed" : "Not yet"}</h2>
    <ul class="claims">
      @for(String claim : result.passed())<li>${Icons.of("circle-check")}<span><span class="unseen">Passed: </span>${claim}</span></li>@endfor
      @if(result.outcome() == Outcome.WRONG)<li class="failed">${Icons.of("circle-x")}<span><span class="unseen">Failed: </span>${result.failed()}</span></li>@endif
    </ul>
    @if(result.outcome() == Outcome.WRONG)
    <p class="notice bad">${result.problem()}</p>
    <div class="prose"><pre tabindex="0" role="group" aria-label="What happened"><code>${String.join("\n", result.story())}</code></pre></div>
    @elseif(view.next().isPresent())
    <p><a class="button" href="${CachePatternPages.address(view.next().get())}">Next: ${view.next().get().name()}</a></p>
    @endif
    @endif
  @endif</section>
  <div class="folds">
    @template.platform.html.fold(title = "Lua in one minute", content = @`<div class="inside prose">${Markdown.render(CachePattern.primer())}</div>`)
    @template.platform.html.fold(
        title = "Solution",
        content = @`<div class="inside prose"><pre tabindex="0" role="group" aria-label="Solution"><code>${pattern.solution()}</code></pre>${Markdown.render(pattern.explanation())}</div>`)
  </div>
</div>
`)
