@import onsite.app.platform.html.Icons
@import onsite.app.study.lessons.ClaimResult
@import onsite.app.study.lessons.LessonBlock
@import onsite.app.study.lessons.LessonView
@import onsite.app.study.lessons.SimulationClaim
@param LessonView view
@param LessonBlock.Claim claim
!{String id = "run-" + claim.line(); var ran = view.result(claim).orElse(null);}
<div class="claim" id="${id}" tabindex="-1">
  @if(ran == null)
  @if(claim instanceof SimulationClaim simulated)@template.platform.drawing.canvas(canvas = simulated.canvas(), arrow = id + "-arrow")@endif
  <form method="post" action="${view.lesson().address()}/run#${id}" data-parts="${view.parts(claim)}" data-focus="${id}">
    <input type="hidden" name="line" value="${claim.line()}">
    @if(claim.ask().isPresent())
    <label for="${id}-predicted">${claim.ask().get()}</label>
    <div class="row">
      <input type="text" id="${id}-predicted" name="predicted" required maxlength="200" placeholder="Your prediction" autocomplete="off">
      <button>Predict and run</button>
      <button class="plain" name="skip" value="true" formnovalidate>Just run it</button>
    </div>
    @else
    <div><button>Run it</button></div>
    @endif
    <p class="hint-line while-busy" role="status">Running…</p>
  </form>
  @else
  @if(claim.ask().isPresent())<p><strong>${claim.ask().get()}</strong></p>@endif
  @if(ran.praise().isPresent())
  <p class="verdict v-ac">${Icons.of("circle-check")}${ran.praise().get()}</p>
  @endif
  @if(!ran.predicted().isEmpty() || !ran.result().facts().isEmpty())
  <dl class="calculation">
    @if(!ran.predicted().isEmpty())<dt>You predicted</dt><dd>${ran.predicted()}</dd>@endif
    @for(var fact : ran.result().facts())<dt>${fact.label()}</dt><dd><strong>${fact.value()}</strong></dd>@endfor
  </dl>
  @endif
  @if(ran.result() instanceof ClaimResult.Simulated simulated && claim instanceof SimulationClaim design)
  <div class="two">
    @template.platform.drawing.throughput(chart = simulated.chart(), summary = "Successful requests per second during the run")
    @template.platform.drawing.canvas(canvas = simulated.canvas(), arrow = id + "-arrow")
  </div>
  <form method="post" action="/simulator"><input type="hidden" name="text" value="${design.text()}"><button class="small">Change it in the simulator</button></form>
  @elseif(ran.result() instanceof ClaimResult.Judged judged)
  <p class="row">
    <span>The lesson's code:</span>
    @template.platform.report.verdict(sign = judged.report().badge())
    <span>${judged.report().summary()}</span>
  </p>
  @template.platform.report.blocks(blocks = judged.report().blocks(), figures = view.figures(), prefix = id + "-")
  @endif
  @endif
</div>
