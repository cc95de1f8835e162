@import onsite.app.platform.editor.SubmissionView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.runner.language.LanguageRegistry
@param PageLayout chrome
@param SubmissionView view
@template.platform.web.layout(chrome = chrome, script = "submission.js", content = @`
!{boolean hasSteps = view.history().isPresent() && view.exercise().address().startsWith("/problems/");}
<div class="page submitted" data-steps="${!hasSteps ? null : LanguageRegistry.of(view.language()).hasRecorder() ? "on" : "missing"}">
  <p class="trail"><a href="${view.history().orElse("/submissions")}">All submissions</a></p>
  <h1 class="problem-name">${view.title()}</h1>
  <div class="problem-facts">
    <span>${view.language().label()}</span>
    <time datetime="${view.at().iso()}" title="${view.at().exact()}">${view.at().words()}</time>
    @if(view.history().isPresent())<a href="${view.exercise().address()}">Open the exercise</a>@endif
    @if(chrome.visitor().hasTeachers())<a href="/shared/${view.id()}">Ask your teachers</a>@endif
  </div>
  ${view.result()}
  @template.platform.practice.rated(rated = view.rated())
  @for(var file : view.files())
  <div class="list-head last">
    <h2>${file.name()}</h2>
    <span class="row"><button type="button" class="small" data-copy="code-${file.name()}">${Icons.of("copy")}<span class="words">Copy</span></button>
    @if(view.history().isPresent() && file == view.files().getFirst())<a class="button small" id="load" href="${view.load()}">${Icons.of("upload")}Load into editor</a>@endif</span>
  </div>
  <div class="framed numbered" data-name="${file.name()}">
    <pre class="numbers" aria-hidden="true">${file.numbers()}</pre>
    <pre class="text" role="region" tabindex="0"
      aria-label="${file.name()}"><code id="code-${file.name()}" class="language-${file.name().matches(".*[.](txt|md)") ? "text" : view.language().id()}">${file.text()}</code></pre>
  </div>
  @endfor
  @if(view.diff().isPresent())
  <div class="list-head last"><h2>Changes since <a href="/submissions/${view.previous()}">the previous submission</a></h2></div>
  @template.platform.html.diff(diff = view.diff().get(), label = "Changes", caption = "Lines removed and added since the previous submission")
  @endif
</div>
`)
