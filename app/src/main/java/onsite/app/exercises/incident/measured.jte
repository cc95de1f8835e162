@import onsite.app.exercises.incident.CapacityView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param CapacityView.Result view
!{var runs = view.runs(); var assessment = runs.assessment(); var simulated = runs.simulated();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="outcome" aria-labelledby="outcome">
    <p class="muted">${runs.exercise().title()}</p>
    <h1 id="outcome">${assessment.headline()}</h1>
    <div class="prose">@for(String sentence : assessment.sentences())<p>${sentence}</p>@endfor</div>
  </section>
  <aside class="stack wide" aria-label="What's next">
    @if(view.next().isPresent())@template.platform.registry.next(next = view.next().get(), size = "small")@endif
    <ul class="shortcuts"><li><a href="${view.start()}">Do it again</a></li></ul>
  </aside>
  @if(!simulated.isEmpty())
  <section class="whole" aria-labelledby="compared">
    <div class="list-head"><h2 id="compared">Measured vs. simulated</h2></div>
    <p><b>Your answer.</b> ${runs.answerInWords()}</p>
    <div class="table-frame" tabindex="0" role="group" aria-label="Measured and simulated"><table class="dense">
      <thead>
        <tr>
          <th scope="col">Run</th>
          <th scope="col" class="number">Completed per second</th>
          <th scope="col" class="number">Simulated</th>
          <th scope="col" class="number">p99</th>
          <th scope="col" class="number">Simulated p99</th>
          <th scope="col">Simulated bottleneck</th>
        </tr>
      </thead>
      <tbody>
        @for(var each : simulated)
        <tr>
          <th scope="row" class="nowrap">${runs.name(each.real())}</th>
          <td class="number">${CapacityView.decimal(each.real().throughput())}</td>
          <td class="number">${CapacityView.decimal(each.throughput())}</td>
          <td class="number nowrap">${CapacityView.time(each.real().p99())}</td>
          <td class="number nowrap">${each.p99()}</td>
          <td>${each.full()}</td>
        </tr>
        @endfor
      </tbody>
    </table></div>
    <p class="hint-line">Simulated customers arrive at equal intervals and never give up. The shop's customers come in bursts, and give up after 5 seconds.</p>
    <details class="more last">
      <summary>The first simulation as a file</summary>
      <pre class="value" tabindex="0" role="group" aria-label="Architecture">${runs.exercise().architecture(simulated.getFirst().real().setup())}</pre>
      <p class="hint-line">Paste it into the <a href="/simulator">simulator</a> to try changes.</p>
    </details>
  </section>
  @endif
  @if(!runs.trials().isEmpty())
  <section class="whole" aria-labelledby="own"><div class="list-head"><h2 id="own">Your own runs</h2></div>@template.exercises.incident.runs(view = runs, runs = runs.trials())</section>
  @endif
</div>
`)
