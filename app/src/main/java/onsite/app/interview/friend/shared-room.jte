@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.interview.friend.SharedDiagramRoutes

@param PageLayout chrome
@param onsite.app.interview.friend.SharedRoundView view
!{var seat = view.seat(); boolean running = seat.phase().equals("running"); boolean coding = !view.languages().isEmpty();}
!{gg.jte.Content task = @`
  @if(view.task().get().statement().isPresent())
    <div class="blocks">@template.platform.report.statement(statement = view.task().get().statement().get())</div>
  @else
    <div class="prose">${view.task().get().asks()}</div>
  @endif
`;}
@template.platform.web.layout(chrome = chrome, script = "shared-round.js", top = @`@template.interview.friend.shared-head(view = view)`, content = @`
@template.interview.friend.shared-seat(seat = seat, language = view.language())
<div class="tabs phone-tabs" role="tablist" aria-label="Parts of the page">
  @template.platform.editor.tab(row = "show", id = "problem", label = seat.interviews() ? "Script" : "Question", controls = "problem", first = true)
  @template.platform.editor.tab(row = "show", id = "talk", label = seat.interviews() ? "Notes" : "Hints", controls = "talk")
  @template.platform.editor.tab(row = "show", id = "code", label = coding ? "Code" : "Drawing", controls = "coding")
  @if(coding && running)@template.platform.editor.tab(row = "show", id = "result", label = "Tests", controls = "runs")@endif
</div>
<div class="panes shared" id="panes">
  @if(view.guide().isPresent())
  !{var guide = view.guide().get();}
  <section class="sheet script-sheet" id="problem" tabindex="0" aria-labelledby="problem-title">
    <p class="only-you">${Icons.of("lock")}Only you see this</p>
    <div><h2 id="problem-title">${view.task().get().name()}</h2>
    <details class="more" open="${!running}"><summary>What ${seat.other()} ${running ? "reads" : "will read"}</summary>${task}</details>
    <details class="more" open="${!running}">
      <summary>A strong answer</summary>
      <ul class="plain-list">@for(String line : guide.strong())<li>${line}</li>@endfor</ul>
      @if(guide.reference().isPresent())@template.platform.drawing.canvas(canvas = guide.reference().get(), arrow = "reference-arrow")@endif
    </details>
    <details class="more"><summary>What a yes is</summary><div class="prose" id="bar">${guide.bar()}</div></details>
    </div>
    <section id="looked-for" data-follows>@if(!guide.lookedFor().isEmpty())<h3>In this stage, look for</h3>
      <ul class="plain-list">
        @for(String line : guide.lookedFor())
          <li>${line}</li>
        @endfor
      </ul>@endif</section>
    @template.interview.friend.shared-prompts(seat = seat, prompts = guide.answers(), what = "answer", title = "If " + seat.other() + " asks")
    @template.interview.friend.shared-prompts(seat = seat, prompts = guide.hints(), what = "hint", title = "If " + seat.other() + " is stuck")
    @template.interview.friend.shared-prompts(
        seat = seat,
        prompts = guide.followUps(),
        what = "follow-up",
        title = coding ? "When the code runs, ask" : "When the design is done, ask")
  </section>
  @else
  <section class="sheet reading" id="problem" tabindex="0" aria-labelledby="problem-title">
    @if(view.task().isPresent())<h2 id="problem-title">${view.task().get().name()}</h2>${task}
    @else<h2 id="problem-title">Get ready</h2><p>${seat.other()} is reading the script. You'll see the question when the clock starts.</p>@endif
  </section>
  @endif
  <section class="desk" id="coding" aria-label="${coding ? "Shared code" : "Shared drawing"}">
    <div class="pane-head">
      @if(coding && running)
      <fieldset class="languages" id="languages">
        <legend class="unseen">Language</legend>
        @for(var language : view.languages())
        <label><input type="radio" name="language" value="${language.id()}" checked="${language.id().equals(view.language())}"><span>${language.label()}</span></label>
        @endfor
      </fieldset>
      @endif
      <span class="space"></span>
      <span class="presence" id="presence" role="status" data-there="${seat.there() ? "true" : "unknown"}">${seat.there() ? seat.other() + " is here" : "Connecting"}</span>
      @if(running)@template.platform.editor.settings(interview = true)@endif
    </div>
    <div id="reopening" data-follows class="${view.access().home() && !view.access().open() ? "reopen" : null}">
      @if(view.access().home() && !view.access().open())
      <details class="more">
        <summary>Is ${seat.other()} on another computer? This round is closed to your network.</summary>
        @template.interview.friend.shared-network(seat = seat, access = view.access())
      </details>
      @endif
    </div>
    <p class="notice bad" id="trouble" role="alert" hidden></p>
    @if(!running)
    <div class="empty">
      <strong>The clock hasn't started</strong>
      <p>${seat.interviews() ? "Take a few minutes to read the script. " + seat.other() + " sees the question when you start the clock." : "You'll both work here."}</p>
    </div>
    @elseif(coding)
    <div id="editor"></div>
    <div class="output" id="runs" data-follows data-code="${view.judgedCode().orElse(null)}" data-pending="${view.result().filter(it -> it.pending()).isPresent() ? "verdict" : null}">
      @if(view.result().isPresent())
        @if(view.result().get().verdict().isPresent())
          @template.platform.report.result(result = view.result().get())
        @else
          <p><span class="verdict v-wait">${Icons.of("circle-dashed")}Running</span></p>
        @endif
      @endif
    </div>
    <form method="post" action="${seat.address()}/run" class="actions" id="running" data-acts>
      <details class="more">
        <summary>Run an input of your own</summary>
        <textarea class="code" id="own-input" name="input" rows="2" maxlength="20000" spellcheck="false"
          aria-label="Your input. Leave it empty to run the examples." placeholder="${view.task().get().sampleInput()}"></textarea>
      </details>
      <span class="hint-line" id="queued" role="status"></span>
      <span class="together"><button id="run" title="Ctrl+Enter">${Icons.of("play")}Run</button><button id="submit"
        class="${seat.interviews() ? null : "primary"}" name="scope" value="all" title="Ctrl+Shift+Enter">Run all tests</button></span>
    </form>
    @else
    @template.interview.friend.shared-picture(view = SharedDiagramRoutes.View.blank())
    <div id="editor"></div>
    @endif
  </section>
  @if(view.guide().isPresent())
  <section class="talk" id="talk" aria-label="Your notes">
    <p class="pane-head"><span class="only-you">${Icons.of("lock")}Your notes</span></p>
    <div id="own-notes"></div>
    
  </section>
  @else
  <section class="talk" id="talk" aria-label="${seat.other()}">
    <div class="lines" id="talk-log" data-follows role="log" aria-label="What ${seat.other()} showed you" tabindex="0">
      @for(var line : view.shown())<div class="${line == view.shown().getLast() ? "latest" : null}"><b>${seat.other()}${line.hint() ? ", a hint" : ""}</b><div class="prose">${line.text()}</div></div>
      @else<p class="muted">Talk on your call. If ${seat.other()} shows you a hint or a question in writing, you'll see it here.</p>
      @endfor
    </div>
  </section>
  @endif
</div>
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">End the round?</h2>
  <p>It ends for both of you. Then ${seat.interviews() ? "you grade" : seat.other() + " grades"} it.</p>
  <div class="row">
    <form method="post" action="${seat.address()}/end" data-acts><button class="primary">End the round</button></form>
    @if(seat.host())<form method="post" action="${seat.address()}/withdraw" data-acts><button>End it and withdraw the link</button></form>@endif
    <form method="dialog"><button autofocus>Keep going</button></form>
  </div>
</dialog>
`)
