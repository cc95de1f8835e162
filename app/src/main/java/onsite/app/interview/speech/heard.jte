@import onsite.app.interview.speech.TranscriptView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param TranscriptView view
@template.platform.web.layout(chrome = chrome, script = "heard.js", content = @`
<div id="heard" data-from="${view.address()}">
<div class="page beside debrief" id="heard-part">
  <section class="whole stack" aria-labelledby="outcome">
    <p class="muted">${view.name()}</p>
    <h1 id="outcome">${view.headline()}</h1>
    @if(view.progress().isPresent())@template.interview.speech.progress(percent = view.progress().get())@endif
    @if(!view.trouble().isEmpty())<p class="notice warn">${view.trouble()}</p>@endif
    @if(view.report().isPresent())@template.interview.speech.chart(chart = view.report().get().chart())@endif
  </section>
  <div class="stack wide">
    @if(view.report().isPresent())
    !{var report = view.report().get();}
    @if(view.words().isPresent())
    <section aria-labelledby="read">
      <div class="list-head"><h2 id="read">${view.words().get().result().isEmpty() ? "Not graded yet" : view.words().get().result()}</h2></div>
      @template.platform.answers.feedback(view = view.words().get())
    </section>
    @endif
    @if(!report.findings().isEmpty())
    <section aria-labelledby="noticed">
      <div class="list-head"><h2 id="noticed">What your interviewer heard</h2></div>
      @template.interview.speech.findings(findings = report.findings())
      <p class="hint-line">This is only about when you spoke, and it doesn't change a grade.</p>
    </section>
    @endif
    <section aria-labelledby="transcript">
      <div class="list-head"><h2 id="transcript">Transcript</h2></div>
      <ol class="spoken-lines">
        @for(var line : report.lines())<li data-kind="${line.kind()}"><span class="at">${line.time()}</span><span>${line.text()}</span></li>@endfor
      </ol>
      <p class="hint-line">Speech recognition wrote this, so expect some misspelled terms. Onsite has already deleted the recording.</p>
    </section>
    @endif
  </div>
  <aside class="stack wide" aria-label="Next">
    @if(view.isRehearsal())
    @template.platform.html.panel(
        eyebrow = "Up next",
        note = "2 min",
        title = "Answer it again",
        size = "small",
        actions = @`<a class="button primary big" href="${view.back()}">Start</a>`)
    @endif
    @if(view.report().isPresent())<dl class="numbers"><div><dt>spoken, of ${view.report().get().chart().end()}</dt><dd>${view.report().get().spoken()}</dd></div></dl>@endif
    <ul class="shortcuts">
      @if(!view.isRehearsal())<li><a href="${view.back()}">Back to the round</a></li>@endif
      @for(var other : view.others())<li><a href="${other.address()}">Another try</a> <span>${other.at().words()}</span></li>@endfor
      <li><a href="/transcripts">All transcripts</a></li>
    </ul>
    <details class="more"><summary>Delete this transcript</summary>
      <form method="post" action="${view.delete()}" class="stack">
        <p class="hint-line">You can't undo this. A grade that's been counted stays, without its quotes from this transcript. Exports that you've already made keep their copy.</p>
        @if(!view.isRehearsal())
        <p class="hint-line">What you said hands-free is also in the round's conversation, like typed messages. To remove that, too, delete the round on its debrief, and erase it in the Trash.</p>
        @endif
        <div><button>Delete it for good</button></div>
      </form>
    </details>
  </aside>
</div>
</div>
`)
