@import onsite.app.platform.editor.EditorPage
@import onsite.app.platform.editor.EditorView
@import onsite.app.platform.submissions.EarlierWorkLock
@import onsite.app.platform.report.SubmissionHistoryView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.exercise.ExerciseId
@param PageLayout chrome
@param EditorPage view
!{var editor = view.editor(); var code = editor.code(); boolean several = !(code.files() instanceof EditorView.Files.One); boolean project = code.files() instanceof EditorView.Files.Project;}
!{boolean hasSteps = editor.id().is(ExerciseId.PROBLEM) && view.round().isEmpty();}
!{var panel = view.panel(); boolean hasHints = editor.interview().isPresent() && panel.isEmpty();}
!{boolean offersHints = hasHints && editor.interview().get().hintsTotal() > 0;}
!{var tutor = chrome.tutor();}
!{gg.jte.Content roundHead = @`${panel.get().head()}`;}
@template.platform.web.layout(chrome = chrome, script = "workbench.js", bench = true, top = panel.isPresent() ? roundHead : null, content = @`
<script type="application/json" id="code">${view.json()}</script>
@if(panel.isPresent())
@template.platform.answers.bar(chrome = chrome, round = panel.get().round())
@else
<h1 class="unseen">${view.exercise().name()}</h1>
@endif
<div class="tabs phone-tabs" role="tablist" aria-label="Parts of the page">
  @template.platform.editor.tab(row = "show", id = "statement", label = "Problem", controls = "pane-statement", first = true)
  @if(hasHints)@template.platform.editor.tab(row = "show", id = "interview", label = "Interview", controls = "pane-statement")@endif
  @if(panel.isPresent())@template.platform.editor.tab(row = "show", id = "talk", label = "Interviewer", controls = "talk")@endif
  @if(tutor.isPresent())@template.platform.editor.tab(row = "show", id = "tutor", label = "Tutor", controls = "pane-statement")@endif
  @template.platform.editor.tab(row = "show", id = "solution", label = "Solution", controls = "pane-statement")
  @if(hasSteps)@template.platform.editor.tab(row = "show", id = "steps", label = "Steps", controls = "pane-statement", hidden = true)@endif
  @template.platform.editor.tab(row = "show", id = "editor", label = "Code", controls = "pane-editor")
  @template.platform.editor.tab(row = "show", id = "result", label = "Result", controls = "pane-result")
</div>
<div class="bench" id="bench" data-shown="statement">
  <section class="pane pane-statement" id="pane-statement" aria-label="Problem">
    <div class="pane-head">
      <div class="tabs" role="tablist" aria-label="About the exercise" id="about-tabs">
        @template.platform.editor.tab(id = "statement", label = "Problem", first = true)
        @if(hasHints)@template.platform.editor.tab(id = "interview", label = "Interview")@endif
        @if(tutor.isPresent())@template.platform.editor.tab(id = "tutor", label = "Tutor")@endif
        @template.platform.editor.tab(id = "solution", label = "Solution")
        @if(hasSteps)@template.platform.editor.tab(id = "steps", label = "Steps", hidden = true)@endif
      </div>
    </div>
    <div class="pane-body">
      <div role="tabpanel" id="panel-statement" aria-labelledby="tab-statement" tabindex="0" class="reading">
        <h2 class="problem-name">${view.exercise().name()}</h2>
        <div class="problem-facts" id="problem-facts" data-fresh>
          @if(editor.solved())<span class="verdict v-ac">${Icons.of("circle-check")}Solved</span>@endif
          @if(!view.exercise().id().isPasted())<%-- Nobody knows these for a pasted problem. --%>
          @template.platform.registry.difficulty(difficulty = view.exercise().difficulty())
          <span>${view.exercise().minutes()} min</span>
          @endif
          <span>${view.exercise().group()}</span>
          @if(offersHints)<a href="#interview" data-hints>Stuck? See the hints</a>@endif
          @if(!view.comesBack().isEmpty())<span>${view.comesBack()}</span>@endif
          @if(view.lesson().isPresent())@template.platform.registry.lesson-offer(lesson = view.lesson().get(), stuck = view.stuck())@endif
        </div>
        @if(chrome.note().isPresent())@template.platform.web.note(chrome = chrome, note = chrome.note().get())@endif
        <div class="blocks" id="statement-text" data-fresh>${editor.statement()}</div>
      </div>
      @if(hasHints)
      <div role="tabpanel" id="panel-interview" aria-labelledby="tab-interview" tabindex="0" hidden>@template.platform.editor.interview(view = editor.interview().get())</div>
      @endif
      @if(tutor.isPresent())
      <div role="tabpanel" id="panel-tutor" aria-labelledby="tab-tutor" tabindex="0" class="reading" data-address="${tutor.get().address()}" hidden>
        <div id="tutor-panel"></div>
      </div>
      @endif
      <div role="tabpanel" id="panel-solution" aria-labelledby="tab-solution" tabindex="0" hidden>
        <div id="solution-panel" class="reading" data-fresh>
          @if(editor.solution() instanceof EditorView.Solution.Open open)
          <div class="lesson blocks" id="solution-text" tabindex="-1" data-reread="${open.reread()}">${open.text()}</div>
          @elseif(editor.solution() instanceof EditorView.Solution.Locked locked)
          <div class="lesson blocks" id="solution-text" tabindex="-1">${locked.reason()}</div>
          @elseif(editor.solution() instanceof EditorView.Solution.Closed closed)
          <div class="empty">
            <strong>Try it yourself first</strong>
            <p>The solution opens when you solve the exercise. If you read it now, the exercise will come back sooner.</p>
            <form method="post" action="${closed.reveal()}" data-parts="solution-panel" data-focus="solution-text"><button class="button">${Icons.of("book-open")}Show the solution</button></form>
          </div>
          @endif
        </div>
      </div>
      @if(hasSteps)
      <div role="tabpanel" id="panel-steps" aria-labelledby="tab-steps" tabindex="0" hidden>
        <p class="notice" id="step-notice" hidden><span id="step-words"></span><button type="button" id="step-again" hidden></button></p>
        <div id="step"></div>
      </div>
      @endif
    </div>
  </section>
  <div class="splitter upright" role="separator" tabindex="0" aria-orientation="vertical" aria-label="Width of the problem"
    aria-controls="pane-statement" data-pane="statement" aria-valuemin="20" aria-valuemax="70" aria-valuenow="42">
  </div>
  <div class="work">
    <section class="pane pane-editor" id="pane-editor" aria-label="Code">
      <div class="pane-head">
        <fieldset class="languages" id="languages" hidden="${code.languages().size() == 1}">
          <legend class="unseen">Language</legend>
          @for(var each : code.languages())<label><input type="radio" name="language" value="${each.language()}"
            checked="${each.language().equals(code.language())}"><span>${each.label()}</span></label>@endfor
        </fieldset>
        <div id="files" class="${project ? "project" : null}"></div>
        <span class="saved" id="saved"></span>
        @if(several)
        <span class="file-actions">
          <button type="button" class="plain small" id="new-file">New file</button>
          <button type="button" class="plain small" id="rename-file">Rename</button>
          <button type="button" class="plain small" id="delete-file">Delete</button>
        </span>
        @endif
        @template.platform.editor.settings(interview = view.round().isPresent())
      </div>
      <form class="undo-line" id="name-form" hidden>
        <label for="file-name" id="name-words"></label>
        <input type="text" id="file-name" placeholder="Prices.java" autocomplete="off" spellcheck="false" aria-describedby="name-trouble">
        <button class="small">OK</button>
        <button type="button" class="plain small" id="name-cancel">Cancel</button>
        <p class="complaint" id="name-trouble" role="alert"></p>
      </form>
      @template.platform.html.conflict()
      @if(view.round().isPresent() && panel.isEmpty())@template.platform.editor.round(round = view.round().get(), now = view.now())@endif
      <div class="undo-line" id="undo-line" hidden><span id="undo-words"></span><button type="button" class="small" id="undo">${Icons.of("undo-2")}Undo</button></div>
      <p class="notice warn" id="missing" hidden><span></span> isn't installed on this computer, so Onsite can't run it. <a href="/setup">How to install it</a></p>
      <div class="editor-host" id="editor"></div>
      <div class="actions">
        <button type="button" class="plain" id="show-versions" aria-haspopup="dialog" aria-label="Earlier versions">${Icons.of("history")}Versions</button>
        <button type="button" class="plain" id="reset" title="Go back to the starting code">${Icons.of("rotate-ccw")}Reset</button>
        ${code.controls()}
        <span class="together">
          @if(code.samples())<button type="button" id="run" title="Ctrl+Enter" data-starts>${Icons.of("play")}${project ? "Run tests" : "Run samples"}</button>@endif
          <button type="button" class="primary" id="submit" title="Ctrl+Shift+Enter" data-starts>${Icons.of("send")}Submit</button>
        </span>
      </div>
      @if(hasSteps)@template.platform.editor.debugger()@endif
    </section>
    <div class="splitter flat" role="separator" tabindex="0" aria-orientation="horizontal" aria-label="Height of the result"
      aria-controls="pane-result" data-pane="result-below" aria-valuemin="10" aria-valuemax="80" aria-valuenow="40">
    </div>
    <section class="pane pane-result" id="pane-result" aria-label="Result">
      <div class="pane-head">
        <div class="tabs" role="tablist" aria-label="About your code" id="result-tabs">
          @template.platform.editor.tab(id = "result", label = "Result", first = true)
          @for(var tab : editor.tabs())@template.platform.editor.tab(id = tab.id(), label = tab.label())@endfor
          @if(several)@template.platform.editor.tab(id = "search", label = "Search")@endif
            @template.platform.editor.tab(id = "history", label = "Submissions")
        </div>
      </div>
      <div class="pane-body">
        <div role="tabpanel" id="panel-result" aria-labelledby="tab-result" tabindex="0">
          <div class="progress" id="progress" hidden><p class="words" id="progress-words"></p><progress id="progress-fill" value="0" aria-labelledby="progress-words"></progress></div>
          <div class="verdict-line" id="passed" hidden>
            <span class="verdict v-ac">${Icons.of("check")}<span id="passed-verdict"></span></span>
            <span class="gist" id="passed-words"></span>
          </div>
          <p class="notice bad" id="trouble" role="alert" hidden></p>
          !{var noResult = @`
          <div id="result" class="result blocks">
            ${editor.result().advice()}
            <p class="hint-line">@if(code.samples())Run ${project
                ? "your tests"
                : "the samples"} with <kbd>Ctrl</kbd> <kbd>Enter</kbd>. @endif Submit with <kbd>Ctrl</kbd> <kbd>Shift</kbd> <kbd>Enter</kbd>.</p>
          </div>`;}
          @if(editor.result().last().isPresent())${editor.result().last().get()}<template id="no-result">${noResult}</template>@else${noResult}@endif
          @if(tutor.isPresent())
          <p class="hint-line tutor-offer failed">Stuck? @if(offersHints)<a href="#interview" data-hints>See the hints</a>, or <a href="#tutor">ask the tutor</a>@else<a href="#tutor">Ask the tutor</a>@endif.</p>
          <p class="hint-line tutor-offer passed"><a href="#tutor">Ask the tutor for a code review</a></p>
          @endif
        </div>
        @for(var tab : editor.tabs())
        <div role="tabpanel" id="panel-${tab.id()}" aria-labelledby="tab-${tab.id()}" tabindex="0" hidden>
          <div id="${tab.id()}-part" class="blocks" data-fresh="${tab.drawn() ? "draft" : null}">${tab.content()}</div>
        </div>
        @endfor
        @if(several)<div role="tabpanel" id="panel-search" aria-labelledby="tab-search" tabindex="0" hidden>@template.platform.editor.search()</div>@endif
          <div role="tabpanel" id="panel-history" aria-labelledby="tab-history" tabindex="0" hidden>
          <div id="history" data-fresh>
            @if(panel.isPresent())<p class="hint-line">${EarlierWorkLock.REASON}</p>@endif
            @if(view.history().isEmpty())
            <p class="hint-line">Submit your code to see it here with its verdict.</p>
            @else
            @template.platform.report.history(rows = view.history(), named = false)
            @if(view.hasOlder())<p class="last"><a href="${SubmissionHistoryView.address(editor.id())}">All submissions for this exercise</a></p>@endif
            @endif
          </div>
        </div>
      </div>
    </section>
  </div>
  @if(panel.isPresent())${panel.get().talk()}${panel.get().ending()}@endif
</div>
`)
