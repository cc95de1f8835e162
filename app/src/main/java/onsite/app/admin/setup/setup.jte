@import onsite.app.platform.web.PageLayout
@import onsite.app.admin.setup.SetupView
@import onsite.app.platform.command.Version
@param PageLayout chrome
@param SetupView.Page view
!{var machine = view.machine();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section aria-labelledby="state">
    <p class="muted">Setup</p>
    <h1 id="state">${machine.headline(chrome.isolated())}</h1>
    <ul class="tasks checked">
      @template.admin.setup.check(
          works = chrome.isolated(),
          name = "Sandbox",
          state = chrome.isolated() ? "No network or access to your files" : "Missing",
          remarks = machine.here().warnings())
      @for(var tool : machine.here().toolchains())
      @template.admin.setup.check(works = tool.works(), name = tool.language().label(), state = tool.version().orElse("Missing"), remarks = SetupView.remarks(tool))
      @endfor
      @template.admin.setup.check(
          id = "content",
          works = machine.broken().isEmpty(),
          name = "Content",
          state = machine.content(),
          remarks = machine.broken().stream().map(Object::toString).toList())
    </ul>
    @if(chrome.protection() == onsite.app.platform.web.SandboxStatus.WAIVED)
    <form method="post" action="/setup/sandbox/require"><p><button>Stop running code without a sandbox</button></p></form>
    @endif
    <div class="folds">
    @template.platform.html.fold(
        id = "models",
        title = "Embedding and speech models",
        open = !view.models().complete() || view.folder().has("folder"),
        content = @`@template.admin.setup.models(view = view.models(), form = view.folder())`)
    @template.platform.html.fold(
        id = "language-model",
        title = "Your own language model",
        note = view.choice().summary(),
        open = view.choice().isOpen(),
        content = @`@template.admin.setup.language-model(choice = view.choice())`)
    @template.platform.html.fold(
        id = "recognizer",
        title = "A better speech recognizer",
        note = view.recognizer().server().map(it -> it.host()).orElse("Off"),
        open = view.recognizer().isOpen(),
        content = @`@template.admin.setup.recognizer(view = view.recognizer())`)
      @template.platform.html.fold(
        id = "assistant",
        title = "Let your AI assistant interview you",
        content = @`@template.admin.setup.assistant(snippets = machine.assistant())`)
    @template.admin.setup.backups(view = view.backups())
    @template.platform.html.fold(id = "places", title = "Where things are", note = view.leaves(), content = @`
      <dl class="inside pairs">
        <div><dt>Your data</dt><dd><code>${machine.home().toString()}</code></dd></div>
        @for(var tool : machine.here().toolchains())@if(tool.isPresent())<div><dt>${tool.language().label()}</dt><dd><code>${tool.home().get().toString()}</code></dd></div>@endif@endfor
      </dl>`)</div>
  </section>
  <aside aria-labelledby="more">
    <div class="list-head"><h2 id="more">More settings</h2></div>
    <ul class="shortcuts">
      <li><a href="/plan#target">Your interview and study time</a></li>
      <li><a href="/export.json" download>Download your data</a></li>
      <li><a href="/import">Import your data</a></li>
      <li><a href="/import/leetcode">Bring your LeetCode history</a></li>
      <li><a href="/trash">Trash</a></li>
      <li><a href="/erase">Erase data</a></li>
      <li><button type="button" class="link" data-do="keys">Keyboard shortcuts</button> <kbd aria-hidden="true">?</kbd></li>
    </ul>
    <p class="muted" id="version">Onsite ${Version.number()}, commit ${Version.commit()}</p>
  </aside>
</div>
`)
