@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@import onsite.systemdesign.DeepDiveQuestion
@import onsite.systemdesign.MetricFormat
@import onsite.systemdesign.DesignPhase
@param PageLayout chrome
@param DesignRoomView view
!{var now = view.now(); String heading = view.dive().filter(it -> now.step() == DesignPhase.DEEP_DIVE && it.dive().event().isPresent() && it.result().isEmpty()).map(it -> it.ask()).or(() -> now.walkthrough().open().map(it -> it.ask())).orElse("");}
@template.platform.web.layout(chrome = chrome, script = "interview.js", top = @`
<header class="top" id="room-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${now.interview().title()}</span></h1>
  <ol class="road" aria-label="Steps">
    @for(var stage : view.stages())
    <li class="${stage.done() ? "done" : null}" aria-current="${stage.current() ? "step" : null}">
      <span>@if(stage.done())${Icons.of("check")}@endif${stage.step().label()}</span><progress max="1" value="${stage.done() ? "1" : "0"}" aria-label="${stage.step().label()}, ${stage.minutes()} minutes"></progress>
    </li>
    @endfor
  </ol>
  <p class="clock left" role="timer" data-seconds="${view.usedSeconds()}" data-most="${60L * view.minutes()}" data-ticking="true"><strong class="time"></strong> <span class="unit">left</span></p>
  <form method="post" action="${view.address()}/end" data-wait="Measuring…"><button aria-label="End interview"><span>End<span class="wide-only"> interview</span></span></button></form>
</header>
`, content = @`
@template.platform.answers.bar(chrome = chrome, round = now.mockRound())
<div class="panes" id="interview" data-step="${now.step().id()}">
  <section class="sheet" id="problem" aria-label="Problem">
    <h2>The problem</h2>
    <p>${now.interview().problem()}</p>
    <div id="confirmed">
    @if(!view.confirmed().isEmpty())
    <h3>Confirmed</h3>
    <ul>@for(String fact : view.confirmed())<li>${fact}</li>@endfor</ul>
    @endif
    </div>
    @if(now.step() == DesignPhase.DESIGN)
    !{var board = view.board();}
    <div class="stack" id="needs">
      <h3>What it has to do</h3>
      <ul class="needs">
        @for(var need : board.needs())
        <li class="${need.met() ? "good" : null}">
          ${Icons.of(need.met() ? "circle-check" : "circle-dashed")}<span><span class="unseen">${need.met() ? "Done:" : "Not yet:"}</span> ${need.says()}@if(!need.hint().isEmpty()) <small>${need.hint()}</small>@endif</span>
        </li>
        @endfor
      </ul>
      @if(!board.cost().isEmpty())<p id="cost" class="${board.overBudget() ? "bad" : null}"><strong>${board.cost()}</strong> a month@if(!board.budget().isEmpty()) <span class="muted">of ${board.budget()}</span>@endif</p>@endif
    </div>
    @endif
    @if(view.more())<p class="hint-line">The interviewer has one more question after this one.</p>@endif
  </section>
  @if(now.step() != DesignPhase.CLARIFY)
  <section class="desk interview-desk" aria-label="Your work">
    @if(now.step() == DesignPhase.ESTIMATE)
    <div class="sums">
      <div><h2>Size the system</h2><p class="hint-line">Start from the interviewer's numbers, and show your math: <code>20M users × 10/day ÷ 86,400</code></p></div>
      !{var sums = view.sums();}
      @for(var sum : sums)@if(sum.counts())@template.exercises.systemdesign.sum(sum = sum, address = view.address())@endif@endfor
      @if(sums.stream().anyMatch(sum -> !sum.counts()))
      <details class="more" open="${sums.stream().anyMatch(sum -> !sum.counts() && !sum.text().isEmpty())}"><summary>Optional estimates</summary>
        @for(var sum : sums)@if(!sum.counts())@template.exercises.systemdesign.sum(sum = sum, address = view.address())@endif@endfor
      </details>
      @endif
    </div>
    <div class="actions"><span class="space"></span>
      <form method="post" action="${view.address()}/go"><input type="hidden" name="step" value="design"><button class="primary">Done estimating</button></form></div>
    @elseif(now.step() == DesignPhase.DESIGN)
    @template.exercises.systemdesign.board(board = view.board(), address = view.address())
    <div class="extras">
      @template.exercises.systemdesign.parts(prices = view.board().prices())
      <details class="more"><summary>Your design as text</summary>
        <form method="post" action="${view.address()}/draw" data-parts="canvas needs" data-live="true" id="text-form" class="stack">
          <textarea id="drawing" name="text" class="code" rows="12" wrap="off" spellcheck="false" autocomplete="off" aria-label="Your design as text" placeholder="entry: web&#10;components:&#10;  web: {kind: service, machines: 2}">${now.drawing()}</textarea>
          <p class="hint-line">Kinds of request: ${String.join(", ", view.board().kinds())}. <button class="small without-script">Draw it</button></p>
        </form>
        @template.exercises.systemdesign.format(sketch = true)
      </details>
    </div>
    <div class="diving">@template.exercises.systemdesign.notes(now = now, address = view.address())</div>
    <div class="actions"><span class="hint-line">Select a part to change it. Press <kbd>A</kbd> to add one.</span><span class="space"></span>
      @if(view.dive().isPresent() && view.dive().get().dive().event().isPresent() && (now.isRepair() || view.dive().get().result().isPresent()))
      <form method="post" action="${view.address()}/run" data-wait="Running your design…"><button class="primary">Run it again</button></form>
      <form method="post" action="${view.address()}/go"><input type="hidden" name="step" value="deep-dive"><button>Back to the questions</button></form>
      @else
      <form method="post" action="${view.address()}/go" data-wait="Running your design at peak…"><input type="hidden" name="step" value="deep-dive"><button class="primary">Done designing</button></form>
      @endif
    </div>
    @elseif(now.step() == DesignPhase.DEEP_DIVE && now.walkthrough().open().isPresent())
    @template.exercises.systemdesign.walkthrough(view = view, question = now.walkthrough().open().get())
    @elseif(now.step() == DesignPhase.DEEP_DIVE && view.dive().isPresent())
    !{var dive = view.dive().get();}
    <div class="diving" id="${dive.dive().event().isEmpty() ? "asked" : null}">
      @if(dive.result().isPresent())
      @template.exercises.systemdesign.result(result = dive.result().get())
      @if(now.needsReader())<p class="lead">Now explain it to the interviewer: what's the problem, what fixes it, and what does that cost?</p>@endif
      @else
      <h2>${dive.ask()}</h2>
      @if(dive.dive().event().isPresent())
      <p class="lead">Predict it first. Then Onsite runs your design, and you explain the result.@if(dive.dive().predicts(DeepDiveQuestion.Measure.ERRORS) && dive.dive().predicts(DeepDiveQuestion.Measure.LATENCY)) The p99 only counts requests that succeed.@endif</p>
      <div class="two">
      <form method="post" action="${view.address()}/run" class="stack predicting" data-wait="Running your design…">
        @for(var each : dive.dive().predict())
        !{var id = each.measure().id();}
        <div class="field"><label for="${id}">${each.ask().orElse(each.measure().label())}</label>
        @if(id.equals("bottleneck"))
        <select id="${id}" name="${id}">@for(String name : view.board().names())<option value="${name}">${MetricFormat.label(name)}</option>@endfor</select>
        @else
        <span class="row"><input type="text" id="${id}" name="${id}" required pattern=".*[0-9].*" title="A number" inputmode="decimal" autocomplete="off"> ${each.unit().orElse("")}</span>
        @endif
        </div>
        @endfor
        <div><button class="primary">Run it</button></div>
      </form>
      @template.platform.drawing.canvas(canvas = view.board().canvas())
      </div>
      @template.exercises.systemdesign.parts(prices = view.board().prices())
      @else
      <p class="lead">${now.covered(dive.dive()) ? "You've already talked about this, so the interviewer wants the details." : "Explain it to the interviewer: what's the problem, what fixes it, and what does that cost?"}</p>
      @endif
      @endif
    </div>
    <div class="actions" id="onward">
      !{boolean failed = dive.result().isPresent() && dive.result().get().tone().equals("bad");}
      <form method="post" action="${view.address()}/go"><input type="hidden" name="step" value="design"><button class="${failed ? "primary" : ""}">Change my design</button></form>
      <span class="space"></span>
      <form method="post" action="${view.address()}/next">
        <button class="${!failed && (dive.answered() && (dive.result().isPresent() || dive.dive().event().isEmpty()) || dive.result().isPresent() && !now.needsReader()) ? "primary" : ""}">${dive.result().isPresent() || dive.answered() ? "Next question" : "Skip"}</button>
      </form>
      <form method="post" action="${view.address()}/go"><input type="hidden" name="step" value="wrap-up"><button>Wrap up</button></form>
    </div>
    @else
    <div class="diving">
      <h2>Wrap up</h2>
      <p class="lead">Name the next bottleneck, the single points of failure, and what you gave up. Tell the interviewer.</p>
      @template.platform.drawing.canvas(canvas = view.board().canvas())
      @template.exercises.systemdesign.notes(now = now, address = view.address())
    </div>
    <div class="actions">
      <form method="post" action="${view.address()}/go"><input type="hidden" name="step" value="design"><button>Change my design</button></form>
      <span class="space"></span>
      <form method="post" action="${view.address()}/end" data-wait="Measuring your design…"><button class="primary">See how it went</button></form>
    </div>
    @endif
  </section>
  @endif
  <section class="talk" id="talk" aria-label="Interviewer">
    <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
      !{var earlier = view.earlier();}
      @if(!earlier.isEmpty())
      <details class="more">
        <summary>Earlier messages</summary>
        <div class="stack">
          @for(var line : earlier)<p class="${line.candidate() ? "me" : null}"><b>${line.speaker()}</b> ${line.text()}</p>@endfor
        </div>
      </details>
      @endif
      !{int turn = earlier.size();}
      @for(var line : now.lines().subList(earlier.size(), now.lines().size()))
      !{turn++;}
      !{String latest = line.equals(now.transcript().latest()) && !line.text().equals(heading) ? "latest" : null;}
      <div class="${line.candidate() ? "me" : line.model().isEmpty() ? latest : latest == null ? "by-model" : "by-model latest"}" id="${line.candidate() ? "said" : "reply"}-${turn - 1}">
        <b>${line.speaker()}</b>
        <div class="prose"><p>${line.text()}</p></div>
      </div>
      @for(var remark : view.remarks())@if(remark.turn() == turn)<div class="by-model"><b>${remark.speaker()}</b><div class="prose"><p>${remark.text()}</p></div></div>@endif@endfor
      @endfor
      @if(!view.failure().isEmpty())<p class="hint-line">${view.failure()} The interview goes on with the built-in interviewer.</p>@endif
      @if(now.lines().getLast().candidate())<p class="hint-line" id="listening">The interviewer is listening.</p>@endif
      @if(view.offersHint())
      <form method="post" action="${view.address()}/say" data-parts="talk-log needs" data-focus="say">
        <input type="hidden" name="text" value="Yes, give me a hint.">
        <button title="Hints cost points">Yes, give me a hint</button>
      </form>
      @endif
    </div>
    <div class="answering">
      <form method="post" action="${view.address()}/say" class="row" id="saying" data-talk="talk-log confirmed needs asked onward" data-observe="${view.address()}/observe">
        <textarea id="say" name="text" rows="2" maxlength="5000" required placeholder="Talk to your interviewer" aria-label="Your message"></textarea>
        <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
        @if(view.app().ownModel().name().isPresent())<p class="hint-line while-busy">${view.app().ownModel().name().get()} is thinking.</p>@endif
      </form>
      @if(now.step() == DesignPhase.CLARIFY)
      <form method="post" action="${view.address()}/go" class="row enough">
        <span class="hint-line">Ask in your own words. You only find out what you ask about.</span>
        <input type="hidden" name="step" value="estimate">
        <button>I know enough</button>
      </form>
      @endif
    </div>
  </section>
</div>
`)
