@import onsite.app.interview.mock.CodingView
@import onsite.app.platform.report.ProblemStatement
@import onsite.app.platform.html.Icons
@import onsite.app.interview.room.RoundInProgressView
@param RoundInProgressView view
@param CodingView coding
<section class="sheet reading" id="problem" tabindex="0" aria-labelledby="problem-title">
  <h2 id="problem-title">${coding.problem().name()}</h2>
  <div class="blocks">@template.platform.report.statement(statement = coding.statement())</div>
</section>
<section class="desk" id="coding" data-slug="${coding.problem().slug().text()}" aria-label="Your code">
  <script type="application/json" id="code">${coding.json(view.round().id().text(), view.round().item())}</script>
  <div class="pane-head">
    <fieldset class="languages" id="languages">
      <legend class="unseen">Language</legend>
      @for(var code : coding.codes())
      <label><input type="radio" name="language" value="${code.language()}" checked="${code.language().equals(coding.language())}"><span>${code.label()}</span></label>
      @endfor
    </fieldset>
    <span class="space"></span>
    <span class="saved" id="saved" role="status"></span>
    @template.platform.editor.settings(interview = true)
  </div>
  @template.platform.html.conflict()
  <div class="editor-host" id="editor"></div>
  <div class="actions">
    <button type="button" class="plain" id="show-versions" aria-haspopup="dialog" aria-label="Earlier versions">${Icons.of("history")}<span class="wide-only">Versions</span></button>
    <span class="hint-line" id="progress-words" role="status"></span>
    <span class="together">
      @if(coding.isTraced())
      <button type="button" id="run" title="Ctrl+Enter" data-traces>${Icons.of("pencil")}Trace a test</button>
      @else
      <button type="button" id="run" title="Ctrl+Enter">${Icons.of("play")}${view.isAssessment() ? "Run" : "Run your tests"}</button>
      @endif
      <button type="button" class="primary" id="submit" title="Ctrl+Shift+Enter">Submit</button>
    </span>
  </div>
  <div class="output">
    <p class="notice bad" id="trouble" role="alert" hidden></p>
    <details class="more" id="tests">
      <summary>Your tests</summary>
      <div id="own-tests">
      <div id="test-list">
      @if(!coding.tests().isEmpty())
      <div class="table-frame"><table class="dense">
        <caption class="unseen">Your tests</caption>
        <thead><tr><th scope="col">Input</th><th scope="col">Expected</th></tr></thead>
        <tbody>
          @for(var test : coding.tests())
          <tr><td><pre>${test.input()}</pre></td><td><pre>${test.expected()}</pre></td></tr>
          @if(!test.trace().isEmpty())<tr><td colspan="2"><pre>${test.trace()}</pre></td></tr>@endif
          @endfor
        </tbody>
      </table></div>
      @endif
      </div>
      <form method="post" action="${view.address()}/test" class="stack" id="test-form" data-parts="test-list talk-log">
        <input type="hidden" name="item" value="${view.round().item()}">
        <label for="test-input">Input</label>
        @if(!CodingView.sampleInput(coding.problem()).isEmpty())
        <div class="hint-line" id="test-format"><p>${coding.inputHelp()} For example:</p><pre class="value">${ProblemStatement.wrappable(CodingView.sampleInput(coding.problem()))}</pre></div>
        @endif
        <textarea class="code" id="test-input" name="input" rows="2" maxlength="20000" required spellcheck="false"
            aria-describedby="${CodingView.sampleInput(coding.problem()).isEmpty() ? null : "test-format"}"></textarea>
        @if(coding.isTraced())
        <label for="test-trace">Trace</label>
        <textarea class="code" id="test-trace" name="trace" rows="3" maxlength="4000" required spellcheck="false"
            placeholder="Your variables after each step, such as: left = 0, right = 3, sum = 9"></textarea>
        @endif
        <label for="test-expected">Expected</label>
        <input type="text" class="code" id="test-expected" name="expected" maxlength="2000" required spellcheck="false" autocomplete="off">
        <div class="row">
          <button>Add test</button>
          <span class="hint-line" id="test-state" role="status"></span>
        </div>
        <p class="notice bad" id="test-trouble" role="alert" hidden></p>
      </form>
      </div>
    </details>
    @template.interview.room.runs(coding = coding)
  </div>
</section>
