@import onsite.app.platform.web.Icons
@import onsite.app.platform.web.Markdown
@import onsite.exercise.text.HumanFormat
@import onsite.app.interview.loops.InterviewerView
@param InterviewerView view
@param InterviewerView.Round round
!{var timer = round.timer(); var state = timer.round(); var plan = state.plan();}
<div class="row" id="round-head">
  <h2>${plan.title()}</h2>
  <span>${state.status()}${timer.stage().isEmpty() || state.ended() ? "" : ", " + timer.stage().get().name()}</span>
  !{var used = HumanFormat.clock(state.used(timer.now()));}
  !{var ticking = state.runningSince().isPresent() ? "true" : null;}
  <span class="clock" data-seconds="${timer.usedSeconds()}" data-most="${timer.mostSeconds()}"
      data-ticking="${ticking}"><span class="time">${used}</span> of ${plan.minutes()}:00</span>
</div>
@if(!round.lookedFor().isEmpty())
<p class="hint-line">What to look for: ${String.join(" ", round.lookedFor())}</p>
@endif
<div class="session-columns">
  <div class="stack wide" id="scripts">
  @for(var script : round.scripts())
  !{var item = script.item(); var notes = script.notes();}
  <details class="script" open="${script.item().index() == state.item()}">
    <summary><strong>${script.name()}</strong> <span class="muted">${script.type()}</span></summary>
    <div class="aids">
      <div class="prose">${Markdown.render(script.asks())}</div>
      @if(!script.code().isEmpty())
      <pre class="value" tabindex="0" role="group" aria-label="Code to review">${script.code()}</pre>
      @endif
      @if(!notes.clarifications().isEmpty())
      <h3>If the candidate asks</h3>
      <ul>
        @for(int i = 0; i < notes.clarifications().size(); i++)
        !{var answer = notes.clarifications().get(i);}
        <li>@if(item.hasAsked(i))<span class="state solved">${Icons.of("check")}asked</span> @endif<span>${answer.question()}</span>
          <div class="answer prose">${Markdown.render(answer.answer())}</div></li>
        @endfor
      </ul>
      @endif
      @if(!script.typed().isEmpty())
      <h3>In the candidate's own words</h3>
      <ul>@for(String question : script.typed())<li class="asks">${question}</li>@endfor</ul>
      @endif
      @if(!state.ended())
      <form method="post" action="/interviewer/${view.token()}/say" class="row" data-parts="scripts">
        <input type="hidden" name="round" value="${plan.number()}"><input type="hidden" name="item" value="${item.index()}">
        <label class="unseen" for="say-${item.index()}">Message to the candidate</label>
        <input type="text" id="say-${item.index()}" name="text" maxlength="2000" required placeholder="Answer or ask" autocomplete="off">
        <button>${Icons.of("send")}Send</button>
      </form>
      @endif
      @if(!item.said().isEmpty())
      <ul>@for(var said : item.said())<li class="asks">You said: ${said.text()}</li>@endfor</ul>
      @endif
      @if(!notes.hints().isEmpty())
      <h3>Hints, smallest first</h3>
          @if(!state.ended())<p class="hint-line">Opening a hint gives it to the candidate, and it counts.</p>@endif
      <ol>@for(int i = 0; i < notes.hints().size(); i++)<li><div class="ask">
            @if(item.hasHint(i) || state.ended())<div class="prose">${Markdown.render(notes.hints().get(i))}</div>
            @else<div class="muted">Hint ${i + 1}</div>@endif
        @if(item.hasHint(i))<span class="state solved">${Icons.of("check")}given</span>
        @elseif(!state.ended())
        <form method="post" action="/interviewer/${view.token()}/hint" data-parts="scripts">
          <input type="hidden" name="round" value="${plan.number()}">
          <input type="hidden" name="item" value="${item.index()}">
          <input type="hidden" name="hint" value="${i}">
          <button class="small" aria-label="Give hint ${i + 1}">Give hint</button>
        </form>
        @endif</div></li>@endfor</ol>
      @endif
      !{boolean hidesSolution = script.hidesSolution() && !state.ended();}
        @if(hidesSolution)<p class="hint-line">The follow-up questions and the signs of a good interview appear once the code is accepted.</p>@endif
        @if(!notes.followUps().isEmpty() && !hidesSolution)
      <h3>Follow-ups</h3>
      <ul>@for(var answer : notes.followUps())<li><span>${answer.question()}</span><div class="prose muted">${Markdown.render(answer.answer())}</div></li>@endfor</ul>
      @endif
      @if(!notes.signals().isEmpty() && !hidesSolution)
      <h3>Signs of a good interview</h3>
      <ul>@for(String line : notes.signals())<li>${line}</li>@endfor</ul>
      @endif
    </div>
  </details>
  @endfor
  </div>
  <div class="stack wide">
    <div id="work">
    @for(var script : round.scripts())
    @if(script.item().index() == state.item() && script.coding().isPresent())
    <section aria-labelledby="approach-title">
      <h2>The conversation</h2>
      @template.interview.conversation.lines(lines = script.lines(), candidate = "Candidate")
      <h2 id="approach-title">Tests and runs</h2>
      @if(script.coding().get().tests().isEmpty() && script.coding().get().runs().isEmpty())<p class="hint-line">Nothing yet.</p>@endif
      @if(!script.coding().get().tests().isEmpty())
      <h3>Tests</h3>
      <ul class="plain-list">
        @for(var test : script.coding().get().tests())
        <li>
          <code>${test.input()}</code> → <code>${test.expected()}</code>
          @if(!test.trace().isEmpty())<pre>${test.trace()}</pre>@endif
        </li>
        @endfor
      </ul>
      @endif
      @if(!script.coding().get().runs().isEmpty())
      <h3>Runs</h3>
      <ul class="plain-list">@for(var run : script.coding().get().runs())<li>${run.title()} @template.platform.submissions.verdict(sign = run.verdict())</li>@endfor</ul>
      @endif
    </section>
    @elseif(script.item().index() == state.item())
    <section aria-labelledby="notes-title">
      @if(!script.item().answers().isEmpty())
      <h2>The conversation</h2>
      @template.interview.conversation.lines(lines = script.lines(), candidate = "Candidate")
      @endif
      <h2 id="notes-title">${script.item().answers().isEmpty() ? "The candidate's notes" : "Typed, but not sent"}</h2>
      <p class="asks">${script.item().notes().isEmpty() ? "Nothing yet." : script.item().notes()}</p>
    </section>
    @endif
    @endfor
    </div>
    <section aria-labelledby="live-title" id="live">
      <h2 id="live-title">Live code <span class="muted" id="live-language">${round.code().map(draft -> draft.language().label()).orElse("")}</span></h2>
      <pre class="value live-code" id="live-code" tabindex="0" role="group" aria-label="The candidate's code">${round.code().map(draft -> draft.text().source()).orElse("")}</pre>
    </section>
  </div>
</div>
@if(!plan.isAssessment())
!{var debrief = round.debrief();}
<section class="rubric" id="rubric-panel" aria-labelledby="rubric-title">
  <h2 id="rubric-title">The bar</h2>
  @if(!state.ended())<p class="hint-line">Read this now, so you know what to look for. You grade the candidate when the round is over.</p>@endif
  <div class="prose" id="bar">${onsite.app.platform.web.Markdown.render(debrief.bar())}</div>
  @if(state.ended())
  <div class="session-columns">
    <form method="post" action="/interviewer/${view.token()}/grade" class="stack" data-parts="rubric-panel">
      <input type="hidden" name="round" value="${plan.number()}">
      @if(debrief.result().read().isPresent())
        <p id="effect">This round's grade is final: ${debrief.result().words()}. ${debrief.grader()} You can still add a note.</p>
      @elseif(debrief.result().debrief().filter(it -> it.counts()).isPresent())
        <p id="effect">The grade is saved, but it doesn't count, because the round has too little work in it.</p>
      @endif
      @template.interview.feedback.grade-fields()
      <div class="row"><button class="primary">${Icons.of("check")}Save</button></div>
    </form>
    <div>
      @template.interview.feedback.facts(facts = debrief.facts())
      @for(var script : round.scripts())@if(script.coding().isPresent())
      <ul class="plain-list">@for(var run : script.coding().get().runs())<li>${script.name()}, ${run.title()}: @template.platform.submissions.verdict(sign = run.verdict())</li>@endfor</ul>
      @endif@endfor
    </div>
  </div>
  @endif
</section>
@endif
