@import onsite.app.web.Icons
@import onsite.app.text.HumanFormat
@import onsite.app.mock.InterviewerView
@import onsite.exercise.interview.Grade
@param InterviewerView view
@param InterviewerView.Round round
<div class="row" id="round-head">
  <h2>${round.title()}</h2>
  <span>${round.state()}${round.stage().isEmpty() || round.over() ? "" : ", " + round.stage()}</span>
  <span class="clock" data-seconds="${round.usedSeconds()}" data-most="${60L * round.minutes()}" data-ticking="${round.ticking() ? "true" : null}"><span class="time">${round.used()}</span> of ${round.minutes()}:00</span>
</div>
@if(!round.lookedFor().isEmpty())
<p class="hint-line">What to look for: ${String.join(" ", round.lookedFor())}</p>
@endif
<div class="session-columns">
  <div class="stack wide" id="scripts">
  @for(var script : round.scripts())
  <details class="script" open="${script.current()}">
    <summary><strong>${script.name()}</strong> <span class="muted">${script.type()}</span></summary>
    <div class="aids">
      <div class="prose">${script.asks()}</div>
      @if(!script.code().isEmpty())
      <pre class="value" tabindex="0" role="group" aria-label="Code to review">${script.code()}</pre>
      @endif
      @if(!script.clarifications().isEmpty())
      <h3>If the candidate asks</h3>
      <ul>@for(var answer : script.clarifications())<li>@if(answer.asked())<span class="state solved">${Icons.of("check")}asked</span> @endif<span>${answer.question()}</span><div class="answer prose">${answer.answer()}</div></li>@endfor</ul>
      @endif
      @if(!script.typed().isEmpty())
      <h3>In the candidate's own words</h3>
      <ul>@for(String question : script.typed())<li class="asks">${question}</li>@endfor</ul>
      @endif
      @if(!round.over())
      <form method="post" action="/interviewer/${view.token()}/say" class="row" data-parts="scripts">
        <input type="hidden" name="round" value="${round.number()}"><input type="hidden" name="item" value="${script.item()}">
        <label class="unseen" for="say-${script.item()}">Message to the candidate</label>
        <input type="text" id="say-${script.item()}" name="text" maxlength="2000" required placeholder="Answer or ask" autocomplete="off">
        <button>${Icons.of("send")}Send</button>
      </form>
      @endif
      @if(!script.said().isEmpty())
      <ul>@for(String text : script.said())<li class="asks">You said: ${text}</li>@endfor</ul>
      @endif
      @if(!script.hints().isEmpty())
      <h3>Hints, smallest first</h3>
      <ol>@for(var hint : script.hints())<li><div class="ask"><div class="prose">${hint.text()}</div>
        @if(hint.out())<span class="state solved">${Icons.of("check")}given</span>
        @elseif(!round.over())<form method="post" action="/interviewer/${view.token()}/hint" data-parts="scripts"><input type="hidden" name="round" value="${round.number()}"><input type="hidden" name="item" value="${script.item()}"><input type="hidden" name="hint" value="${hint.index()}"><button class="small" aria-label="Give hint ${hint.index() + 1}">Give</button></form>
        @endif</div></li>@endfor</ol>
      @endif
      @if(!script.followUps().isEmpty())
      <h3>Follow-ups</h3>
      <ul>@for(var answer : script.followUps())<li><span>${answer.question()}</span><div class="prose muted">${answer.answer()}</div></li>@endfor</ul>
      @endif
      @if(!script.touches().isEmpty())
      <h3>Signs of a good interview</h3>
      <ul>@for(String line : script.touches())<li>${line}</li>@endfor</ul>
      @endif
    </div>
  </details>
  @endfor
  </div>
  <div class="stack wide">
    <div id="work">
    @for(var script : round.scripts())
    @if(script.current() && script.coding().isPresent())
    <section aria-labelledby="approach-title">
      <h2 id="approach-title">Approach</h2>
      @if(script.coding().get().approach().isPresent())
      <p class="asks">${script.coding().get().approach().get().text()}</p>
      @if(!script.coding().get().approach().get().costs().time().isEmpty())<p class="hint-line">Time O(${HumanFormat.growth(script.coding().get().approach().get().costs().time())})</p>@endif
      @else
      <p class="hint-line">Nothing yet.</p>
      @endif
      @if(!script.coding().get().tests().isEmpty())
      <h3>Tests</h3>
      <ul class="plain-list">@for(var test : script.coding().get().tests())<li><code>${test.input()}</code> → <code>${test.expected()}</code></li>@endfor</ul>
      @endif
      @if(!script.coding().get().runs().isEmpty())
      <h3>Runs</h3>
      <ul class="plain-list">@for(var run : script.coding().get().runs())<li>${run.title()} @template.submissions.verdict(sign = run.verdict())</li>@endfor</ul>
      @endif
    </section>
    @elseif(script.current())
    <section aria-labelledby="notes-title">
      <h2 id="notes-title">The candidate's notes</h2>
      <p class="asks">${script.notes().isEmpty() ? "Nothing yet." : script.notes()}</p>
    </section>
    @endif
    @endfor
    </div>
    <section aria-labelledby="live-title" id="live">
      <h2 id="live-title">Live code <span class="muted" id="live-language">${round.codeLanguage()}</span></h2>
      <pre class="value live-code" id="live-code" tabindex="0" role="group" aria-label="The candidate's code">${round.code()}</pre>
    </section>
  </div>
</div>
@if(round.rubric().isPresent())
<section class="rubric" id="rubric-panel" aria-labelledby="rubric-title">
  <h2 id="rubric-title">Rubric</h2>
  @if(!round.over())
  <p class="hint-line">Read this now, so you know what to look for. You grade the candidate when the round is over.</p>
  <details class="more"><summary>Criteria</summary>
  @for(var criterion : round.rubric().get().criteria())
  <h3>${criterion.name()} <span class="muted">${criterion.question()}</span></h3>
  <dl class="anchors">@for(var grade : Grade.values())<div><dt>${grade.label()}</dt><dd>${criterion.anchor(grade)}</dd></div>@endfor</dl>
  @endfor
  </details>
  @else
  <div class="session-columns">
    <form method="post" action="/interviewer/${view.token()}/grade" class="stack" data-parts="rubric-panel">
      <input type="hidden" name="round" value="${round.number()}">
      @template.mock.grades(rubric = round.rubric().get(), chosen = round.grades())
      <label for="remark">Comment for the debrief</label>
      <textarea id="remark" name="remark" rows="3" maxlength="2000">${round.remark()}</textarea>
      <div class="row"><button class="primary">${Icons.of("check")}Save grades</button>@if(!round.grades().isEmpty())<span class="state solved" id="graded">${Icons.of("check")}Saved</span>@endif</div>
      @if(!round.effect().isEmpty())<p id="effect">${round.effect()}</p>@endif
    </form>
    <section aria-labelledby="evidence-title">
      <h3 id="evidence-title">What Onsite measured</h3>
      @template.rounds.scores(rows = round.measured())
      @for(var script : round.scripts())@if(script.coding().isPresent())
      <ul class="plain-list">@for(var run : script.coding().get().runs())<li>${script.name()}, ${run.title()}: @template.submissions.verdict(sign = run.verdict())</li>@endfor</ul>
      @endif@endfor
    </section>
  </div>
  @endif
</section>
@endif
