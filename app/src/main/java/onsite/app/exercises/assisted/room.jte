@import onsite.app.exercises.assisted.AssistedRoomView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param AssistedRoomView view
!{var round = view.round(); var exercise = view.exercise(); int stage = round.stage(); boolean asking = !view.isCoding() && !view.isRepair(); boolean last = stage == exercise.stages();}
@template.platform.context.room(chrome = chrome, script = "assisted.js", title = exercise.about().name(), panel = view.panel(), stages = @`
  <ol class="road" aria-label="Stages">
    @if(view.isRepair())
    <li aria-current="step"><span>Repair</span><progress max="1" value="0" aria-label="Repair"></progress></li>
    @else
    @for(int i = 1; i <= exercise.stages() + 1; i++)
    !{String label = i > exercise.stages() ? "Questions" : exercise.stage(i).name(); int now = asking ? exercise.stages() + 1 : stage;}
    <li aria-current="${i == now ? "step" : null}"><span>${label}</span><progress max="1" value="${i < now && i <= stage ? "1" : "0"}" aria-label="${label}"></progress></li>
    @endfor
    @endif
  </ol>
  @if(view.isCoding())<button type="button" id="go-on">${last ? "Finish" : "Next stage"}</button>@endif
  @if(view.isRepair())<a class="button" href="${view.address()}">Back to the debrief</a>@endif
`, controlsOutsideRound = @`
  <p class="clock left" role="timer" data-seconds="${view.seconds()}" data-most="${view.secondsMost()}" data-ticking="true">
    <strong class="time"></strong> <span class="unit"></span>
  </p>
`, content = @`
<script type="application/json" id="state">${view.json()}</script>
<div class="tabs phone-tabs" role="tablist" aria-label="Parts of the page">
  @template.platform.editor.tab(row = "show", id = "task", label = asking ? "Questions" : "Task", controls = "task", first = true)
  @template.platform.editor.tab(row = "show", id = "code", label = "Code", controls = "code")
  @if(view.isCoding())@template.platform.editor.tab(row = "show", id = "talk", label = "Assistant", controls = "assistant")@endif
  @if(view.panel().isPresent())@template.platform.editor.tab(row = "show", id = "interviewer", label = "Interviewer", controls = "talk")@endif
</div>
<p class="notice bad" id="trouble" role="alert" hidden></p>
<div class="panes assisted ${asking ? "final" : ""}" id="assisted" data-part="task">
  <section class="sheet" id="task" aria-label="Task" tabindex="0">
    @if(asking)
    <h2>What does your code do?</h2>
    <form method="post" action="${view.address()}/answer" class="blocks">
      <p>Read your code, and say what it returns. Onsite runs it to check.</p>
      @for(int i = 0; i < exercise.about().questions().size(); i++)
      !{var question = exercise.about().questions().get(i);}
      <div class="stack">
        <label for="answer${i}"><b>${question.ask()}</b></label>
        <pre class="value" tabindex="0"><code class="language-${exercise.about().language().id()}">${question.code().text()}</code></pre>
        <input type="text" id="answer${i}" name="answer${i}" maxlength="200" autocomplete="off">
      </div>
      @endfor
      <p><button class="primary big">See the debrief</button></p>
    </form>
    @else
    <h2>${view.isRepair() ? "Repair what's left" : exercise.stage(stage).name()}</h2>
    <div class="blocks">
      @if(view.isRepair())
      <p>Make every test pass. If none of yours catches the mistake, write one first. The hidden tests run now, too. This won't change your result.</p>
      @else
      <div class="prose">${view.task(stage)}</div>
      <p class="hint-line">Plan for about ${exercise.stage(stage).minutes()} minutes.</p>
      @endif
      <details class="more"><summary>README, with the rules</summary><div class="prose">${view.readme()}</div></details>
      @if(stage > 1 || view.isRepair())
        <details class="more">
          <summary>Earlier tasks</summary>
          @for(int i = 1; i < stage + (view.isRepair() ? 1 : 0); i++)
            <div class="prose">${view.task(i)}</div>
          @endfor
        </details>
      @endif
      @template.exercises.assisted.tests(view = view)
    </div>
    @endif
    <details class="more" id="browse"><summary>Search and outline</summary>@template.platform.editor.search()</details>
  </section>
  <section class="desk" id="code" aria-label="Code">
    @template.exercises.assisted.change(view = view)
    <div class="pane-head"><div id="files" class="project"></div>@template.platform.editor.settings(checks = false)</div>
    <form class="undo-line" id="name-form" hidden>
      <label for="file-name" id="name-words"></label>
      <input type="text" id="file-name" autocomplete="off" spellcheck="false" aria-describedby="name-trouble">
      <button class="small">OK</button>
      <button type="button" class="plain small" id="name-cancel">Cancel</button>
      <p class="complaint" id="name-trouble" role="alert"></p>
    </form>
    <div class="editor-host" id="editor"></div>
    <form class="actions" data-move="test" hidden="${asking}">
      <button type="button" class="plain small" id="new-file">New file</button>
      <button type="button" class="plain small" id="rename-file">Rename</button>
      <button type="button" class="plain small" id="delete-file">Delete</button>
      <span class="saved" id="saved"></span>
      <span class="together"><button type="button" id="own-tests">Add a test</button><button id="run" title="Ctrl+Enter" data-busy="Running…">${Icons.of("play")}Run tests</button></span>
    </form>
  </section>
  @if(view.isCoding())@template.exercises.assisted.talk(view = view)@endif
  @if(view.panel().isPresent())${view.panel().get().talk()}@endif
</div>
@if(view.isCoding())
<dialog id="going-on" aria-labelledby="going-on-title">
  <h2 id="going-on-title">${last ? "Finish coding?" : "Go on to the next stage?"}</h2>
  <p>${last ? "Two questions are left, and you can't change or run your code after this." : "You can still work on earlier tasks in the next stage."}</p>
  <form class="row" data-move="next">
    <input type="hidden" name="stage" value="${stage}">
    <button class="primary">${last ? "Go to the questions" : "Go on"}</button>
    @if(!last)<button data-move="stop">End the round</button>@endif
    <button formmethod="dialog" class="plain">Keep working</button>
  </form>
</dialog>
@endif
`)
