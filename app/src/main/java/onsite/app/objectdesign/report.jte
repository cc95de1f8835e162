@import onsite.app.objectdesign.StageReport
@import onsite.app.objectdesign.FailingScenario
@param StageReport view
@template.submissions.frame(id = view.id(), language = view.language(), files = true, verdict = view.verdict(), pending = view.pending(), gist = view.passed(), messages = view.messages(), next = view.upNext(), solution = view.accepted() && view.next().isEmpty() ? view.address() : "", explaining = !view.explaining() ? "" : view.accepted() ? "Reviewing your design…" : "Finding the shortest scenario that fails…", evidence = @`
@if(view.next().isPresent())
!{var next = view.next().get();}
@template.web.panel(size = "low", eyebrow = "Up next", note = "Stage " + next.stage() + " of " + view.stages(), title = next.title(), actions = @`<a class="button primary big" href="${next.address()}">Start stage ${next.stage()}</a>`)
@endif
@if(!view.explaining())
@if(view.messages().isEmpty() && !view.message().isEmpty())<p class="say">${view.message()}</p>@endif
@if(view.story().isPresent())
!{FailingScenario story = view.story().get();}
<section class="${story.steps().size() > 2 ? "tall" : null}">
  <h2 class="told">${story.sentence()}</h2>
  <p class="hint-line">${story.name().isEmpty() ? "The shortest scenario that fails." : "Scenario: " + story.name() + "."}</p>
  @if(!story.caveat().isEmpty())<p class="notice warn">${story.caveat()}</p>@endif
  <ol class="tale">
    @if(!story.setup().isEmpty())<li class="setup">${story.setup()}</li>@endif
    @for(var step : story.steps())<li>${step}</li>@endfor
    <li class="values">
      <div><h3>Expected</h3><pre class="value" tabindex="0" role="group" aria-label="Expected">@template.web.marked(value = story.expected(), side = "expected")</pre></div>
      <div><h3>Yours</h3><pre class="value" tabindex="0" role="group" aria-label="Yours">@template.web.marked(value = story.actual(), side = "actual")</pre></div>
      @if(story.place().isPresent())
      !{var place = story.place().get();}
      <div><h3>Where</h3><span><button type="button" class="small at" data-file="${place.file()}" data-line="${place.line()}" data-column="0" data-severity="error" data-text="${story.sentence()}">${place.file()}, line ${place.line()}</button></span></div>
      @endif
    </li>
  </ol>
</section>
@endif
@if(!view.lost().isEmpty())
<section>
  <h2>Passed in stage ${view.stage() - 1}, fails now</h2>
  <ul class="plain-list">@for(var name : view.lost())<li>${name}</li>@endfor</ul>
</section>
@endif
@template.submissions.printed(text = view.printed())
@if(!view.unmeasured().isEmpty())<p class="hint-line" id="unmeasured">${view.unmeasured()}</p>@endif
@if(!view.remarks().isEmpty())
<section aria-labelledby="review">
  <h2 id="review">Design review</h2>
  <ul class="notes">
    @for(var remark : view.remarks())
    <li><div class="stack">
      <h3>${remark.principle()}</h3>
      <p>${remark.advice()}</p>
      <div><button type="button" class="small at" data-file="${remark.file()}" data-line="${remark.line()}" data-column="0" data-severity="info" data-text="${remark.advice()}">${remark.file()}, line ${remark.line()}</button></div>
    </div></li>
    @endfor
  </ul>
</section>
@endif
@if(view.rework().isPresent())
!{var rework = view.rework().get();}
@if(view.accepted())
<section aria-labelledby="rework">
  <h2 id="rework">This requirement changed ${rework.yours().lines()} ${rework.yours().lines() == 1 ? "line" : "lines"} of your old code</h2>
  <dl class="lengths">
    <div><dt>Yours</dt><dd><progress max="${rework.most()}" value="${rework.yours().lines()}" aria-label="Yours"></progress>${rework.yours().lines()}</dd></div>
    <div><dt>A good design</dt><dd><progress max="${rework.most()}" value="${rework.good()}" aria-label="A good design"></progress>${rework.good()}</dd></div>
    <div><dt>A tangled design</dt><dd><progress max="${rework.most()}" value="${rework.tangled()}" aria-label="A tangled design"></progress>${rework.tangled()}</dd></div>
  </dl>
  <p class="hint-line">Lines added or removed in files that existed before, and lines copied from them.@if(rework.yours().fresh() > 0) New files have ${rework.yours().fresh()} more ${rework.yours().fresh() == 1 ? "line" : "lines"}.@endif</p>
</section>
@endif
@endif
@if(view.rework().isPresent())
@for(var file : view.rework().get().yours().files())
<details class="more" open="${file.change().equals("changed") && view.accepted()}">
  <summary>${file.name()} <span class="muted">${file.change()} since stage ${view.stage() - 1}</span></summary>
  @template.web.diff(diff = file.diff(), label = "Changes in " + file.name(), caption = "Lines removed and added since stage " + (view.stage() - 1))
</details>
@endfor
@endif
@if(view.classes().isPresent() && view.accepted())
<details class="more"><summary>The classes that you submitted</summary>@template.objectdesign.classes(diagram = view.classes().get(), id = "submitted")</details>
@endif
@endif
`)
