@import onsite.app.exercises.assisted.AssistedSessionType
@import onsite.app.exercises.assisted.AssistedRoomView
@import onsite.exercise.text.HumanFormat
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Markdown
@param PageLayout chrome
@param AssistedSessionType.Over view
!{var debrief = view.debrief(); var repaired = debrief.repairedAfter(); boolean broken = !debrief.score().failures().isEmpty() && repaired.isEmpty();}
@template.platform.answers.debrief(chrome = chrome, view = view.shared(), parts = view.parts().orElse(null), moment = @`
  ${view.help()}
  @if(repaired.isPresent())
  <p class="lead" id="repaired">
    After the debrief, you got every test to pass in ${HumanFormat.clock(repaired.get())}.
    <a href="${view.address()}/repair">See your code</a>
  </p>
  @endif
  @if(!debrief.score().decisions().isEmpty())
  <table class="moves decided" id="decisions">
    <caption class="unseen">What the assistant proposed</caption>
    <thead><tr><th scope="col"><span class="unseen">Time</span></th><th scope="col">What the assistant proposed</th><th scope="col">Open for</th><th scope="col">You</th></tr></thead>
    <tbody>@for(var each : debrief.score().decisions())
      <tr>
        <td>${HumanFormat.clock(each.at())}</td>
        <th scope="row">
          ${each.title()}
          <div class="why">
            ${Markdown.render(each.why())}
            @for(var blamed : each.blamed())
            <p class="blamed">The cause, in ${blamed.file()}:</p>
            <pre><code>${blamed.lines()}</code></pre>
            @endfor
          </div>
        </th>
        <td>${HumanFormat.clock(each.openFor())}</td>
        <td class="${each.look()}">${each.words()}</td>
      </tr>
    @endfor</tbody>
  </table>
  @endif
`, next = @`
  @if(view.onward().isPresent())@template.platform.answers.onward(address = view.onward().get())
  @elseif(broken)@template.platform.html.panel(
      eyebrow = "Up next",
      note = AssistedRoomView.REPAIR_MINUTES + " min",
      size = "small",
      title = "Repair what's left",
      text = "Make every test pass. You can see the hidden ones now.",
      actions = @`<form method="post" action="${view.address()}/repair"><button class="primary big">Open the code</button></form>`)
  @elseif(view.next().isPresent())@template.platform.registry.next(next = view.next().get(), size = "small")@endif
`, more = @`
  @if(!debrief.score().failures().isEmpty())@template.platform.answers.fold(title = "Why the tests fail", content = @`
    @for(var test : debrief.score().failures())<p><b>${test.name()}</b>: ${test.message()}</p>@endfor
    @if(broken && view.onward().isPresent())<form method="post" action="${view.address()}/repair"><button>Repair what's left</button></form>@endif`)@endif
  @if(!debrief.changes().isEmpty())
  <section class="replayed" id="replayed" aria-labelledby="replayed-title">
    <h2 id="replayed-title">What each change did</h2>
    @for(var change : debrief.changes())
    <details class="more"><summary>${change.title()}</summary>@template.platform.editor.changes(view = change.changes(), label = change.title())</details>
    <p class="hint-line">${change.effect()}</p>
    @endfor
  </section>
  @endif
  <section class="replayed" id="reference" aria-labelledby="reference-title">
    <h2 id="reference-title">Reference solution</h2>
    <p class="hint-line">One way to pass every test in the stages that you reached.</p>
    @for(var stage : debrief.reference())
    <details class="more"><summary>${stage.title()}</summary>@template.platform.editor.changes(view = stage.changes(), label = "reference solution, " + stage.title())</details>
    @endfor
  </section>
`)
