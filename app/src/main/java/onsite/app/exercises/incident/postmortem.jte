@import onsite.app.platform.html.Icons
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.incident.ShiftDebrief view
!{var evaluation = view.evaluation(); var drill = view.drill();}
@if(view.shift().paged().isPresent())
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
      <ul>@for(var signal : evaluation.missed())<li><b>${signal.asks()}</b> ${signal.says()}</li>@endfor</ul>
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
  @template.platform.answers.feedback(view = words, invitation = "What you wrote has no feedback yet. Its grade won't change your rating.")
  @endif
  <div class="folds">@template.platform.answers.fold(
      title = "What an interviewer would ask next",
      content = @`@for(var each : drill.followUps())<h3>${each.asks()}</h3><ul class="plain-list">@for(String line : each.touches())<li>${line}</li>@endfor</ul>@endfor`)</div>
</section>
@endif
