@import onsite.app.exercises.assisted.AssistedRoomView
@import onsite.app.platform.html.Icons
@param AssistedRoomView view
<section class="talk" id="assistant" aria-label="Assistant">
  <div class="lines" id="lines" role="log" aria-label="Conversation" tabindex="0">
    <div><b>Assistant</b><p>I can explain a method, propose a change, or write a test. Nothing changes until you apply it.</p></div>
    @for(var line : view.lines())<div class="${line.mine() ? "me" : null}"><b>${line.speaker()}</b><div class="prose">${line.text()}</div></div>@endfor
    @if(!view.choices().isEmpty())
    <div id="choices">
      @for(String request : view.choices())
      <form data-move="ask"><button name="text" value="${request}" data-busy="Thinking…">${request}</button></form>
      @endfor
    </div>
    @endif
    @if(view.undoable().isPresent())<form data-move="undo"><button class="small">${Icons.of("undo-2")}Undo “${view.undoable().get()}”</button></form>@endif
    @if(view.open().isPresent())
    !{var open = view.open().get();}
    <div class="latest proposal"><b>${open.speaker()}</b>
      <h2>${open.title()}</h2>
      <div class="prose">${open.says()}</div>
      @if(!open.fits())<p class="hint-line">The lines it replaces don't match your code, so you'd have to copy it by hand.</p>@endif
      <p class="hint-line">If it's wrong, click the line that shows why, then discard it.</p>
      <form class="row" id="decide" data-move="${open.fits() ? "apply" : "copied"}">
        <input type="hidden" name="offer" value="${open.number()}">
        <button class="primary">${open.fits() ? "Apply" : "I copied it"}</button>
        <button data-move="discard">Discard</button>
        @if(open.prepared())<button data-move="another" class="plain">Another way</button>@endif
      </form>
    </div>
    @endif
  </div>
  <div class="answering">
    <form class="row asks-for" data-move="ask">
      <button class="small" name="button" value="explain" data-busy="Thinking…">Explain this</button>
      <button class="small" name="button" value="fix" data-busy="Thinking…">Fix the failing test</button>
      <button class="small" name="button" value="test" data-busy="Thinking…">Write a test</button>
    </form>
    <form class="row" data-move="ask">
      <input type="text" name="text" id="request" placeholder="Ask for a change" aria-label="Ask for a change" maxlength="4000" autocomplete="off" required>
      <button class="square" aria-label="Send" data-busy="…">${Icons.of("send")}</button>
    </form>
    @if(view.model().isPresent())
    !{var model = view.model().get();}
    <div id="own-model">
      @if(view.mayAskModel())
      <label><input type="checkbox" id="use-model"> Ask ${model.model()} at ${model.recipient()} instead</label>
      @else
      <details class="more"><summary>Ask ${model.model()} instead</summary>
        <form data-move="allow" class="stack">
          !{var unencrypted = model.lacksEncryption() ? ", without encryption" : "";}
          <p class="hint-line">
            This sends your code, the task, the test results and your requests to ${model.recipient()},
            which is another computer${unencrypted}.
          </p>
          <button class="small" name="address" value="${model.serverDigest()}">Allow for this round</button>
        </form>
      </details>
      @endif
    </div>
    @endif
  </div>
</section>
