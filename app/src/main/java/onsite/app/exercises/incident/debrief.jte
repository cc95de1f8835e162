@import onsite.app.exercises.incident.ShiftDebrief
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.Icons
@import onsite.incident.shift.EvaluatedAction
@param PageLayout chrome
@param ShiftDebrief view
!{var evaluation = view.evaluation(); var shift = view.shift(); var drill = view.drill(); boolean knew = evaluation.knew().isPresent(); boolean paged = shift.paged().isPresent();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="whole outcome ${knew ? "knew" : ""}" aria-labelledby="outcome">
    <p class="muted">${drill.name()}</p>
    <h1 id="outcome">${evaluation.headline()}</h1>
    <p class="lead">${evaluation.lead()}</p>
    @template.exercises.incident.chart(chart = view.chart(), height = 112, label = "Customer requests per second. " + evaluation.impact())
    @template.exercises.incident.key(from = shift.minute(0), to = shift.minute(shift.now()), knew = knew)
  </section>
  <section aria-labelledby="steps">
    <div class="list-head"><h2 id="steps">What happened</h2></div>
    @if(!view.steps().isEmpty())
    <table class="moves">
      <thead>
        <tr>
          <th scope="col"><span class="unseen">Time since you were paged</span></th>
          <th scope="col"><span class="unseen">Step</span></th>
          <th scope="col">Failing</th>
          <th scope="col">After</th>
        </tr>
      </thead>
      <tbody>
        @for(var step : view.steps())
        !{var action = step.action();}
        <tr>
          <td>${view.time(step.second())}</td>
          <th scope="row">${step.what()} <small>${step.note()}</small></th>
          <td>${action.flatMap(EvaluatedAction::before).map(it -> it + "%").orElse("")}</td>
          !{boolean harmed = action.filter(it -> it.outcome() == EvaluatedAction.Outcome.HARMED).isPresent();}
          !{boolean relieved = action.filter(it -> it.outcome().isRelief()).isPresent();}
          !{var failingAfter = action.flatMap(EvaluatedAction::after).map(it -> it + "%").orElse("");}
          <td class="${harmed ? "cost" : relieved ? "won" : ""}">${failingAfter}</td>
        </tr>
        @endfor
      </tbody>
    </table>
    @endif
    <p class="notice last" id="rating">${view.rating()}</p>
  </section>
  <aside class="stack wide long" aria-label="What's next">
    @if(view.next().isPresent())@template.platform.practice.next(next = view.next().get(), size = "small")@endif
    @if(!view.figures().isEmpty())<dl class="numbers">@for(var figure : view.figures())<div><dt>${figure.label()}</dt><dd>${figure.value()}</dd></div>@endfor</dl>@endif
    <form method="post" action="${view.start()}">
      <ul class="shortcuts">
        <li><button class="link" name="talk" value="yes">Talk it through with an interviewer</button></li>
        <li><a href="${view.start()}">Do it again</a></li>
      </ul>
    </form>
  </aside>
  @if(paged)
  <section class="postmortem" aria-labelledby="postmortem">
    <div class="list-head"><h2 id="postmortem">Postmortem</h2><button type="button" class="link" data-copy="markdown"><span class="words">Copy as Markdown</span></button></div>
    <pre id="markdown" hidden>${view.markdown()}</pre>
    <div class="part"><h3>Impact <small>from the record</small></h3><div><p>${evaluation.impact()}</p></div></div>
    <div class="part"><h3>Diagnosis <small>yours</small></h3><div>
      <p class="row named">
        @for(var part : evaluation.diagnosis().parts())
        <span class="state ${part.right() ? "solved" : ""}">${Icons.of(part.right() ? "check" : "x")}<span><span class="unseen">${part.right() ? "Right:" : "Wrong:"}</span>
          ${part.right() ? part.chosen() : (part.chosen().isEmpty() ? "No answer" : "Not “" + part.chosen() + "”") + ". It was “" + part.answer() + "”."}</span></span>
        @endfor
      </p>
      <p>${drill.cause().says()}</p>
      @if(!evaluation.missed().isEmpty())
      <details class="more">
        <summary>${evaluation.rating().proven() ? "What else points to it" : "What points to it"}</summary>
        <ul>@for(var signal : evaluation.missed())<li><b>${signal.asks().getFirst()}</b> ${signal.says()}</li>@endfor</ul>
      </details>
      @endif
    </div></div>
    <form method="post" action="${view.address()}/postmortem" id="postmortem-form" autocomplete="off">
      <input type="hidden" name="seen" value="${view.postmortemVersion()}">
      @template.platform.web.form-draft(chrome = chrome, name = view.draft(), form = "postmortem-form", noun = "postmortem")
      @for(var part : view.parts())
      <div class="part"><h3><label for="write-${part.field()}">${part.label()}</label> <small>in your words</small></h3><div>
        <textarea id="write-${part.field()}" name="${part.field()}" rows="3" maxlength="4000" placeholder="${part.asks()}">${part.text()}</textarea>
        @for(var doubt : part.doubts())<p class="fix">${Icons.of("triangle-alert")}<span>${doubt.sentence()}</span></p>@endfor
        @if(part.field().equals("changes"))
        <details class="more"><summary>Compare with ours</summary><ul>@for(var idea : view.ours())<li>${idea}</li>@endfor</ul></details>
        <div class="row"><button>Save and check the facts</button><span class="hint-line">Onsite checks times and numbers against the record. You can then get feedback on the rest.</span></div>
        @endif
      </div></div>
      @endfor
    </form>
    @if(view.words().isPresent())
    !{var words = view.words().get();}
    <div class="list-head"><h2>What you wrote: ${words.result().isEmpty() ? "not graded yet" : words.result()}</h2></div>
    @template.platform.rounds.feedback(view = words, invitation = "What you wrote has no feedback yet. Its grade won't change your rating.")
    @endif
    <div class="folds">@template.platform.rounds.fold(
        title = "What an interviewer would ask next",
        content = @`@for(var each : drill.followUps())<h3>${each.asks()}</h3><ul class="plain-list">@for(String line : each.touches())<li>${line}</li>@endfor</ul>@endfor`)</div>
  </section>
  @endif
</div>
`)
