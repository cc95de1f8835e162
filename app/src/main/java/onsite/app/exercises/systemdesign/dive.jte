@import onsite.systemdesign.MetricFormat
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
!{var dive = view.dive().get();}
<div class="diving" id="${dive.dive().event().isEmpty() ? "asked" : null}">
  @if(dive.result().isPresent())
  @template.exercises.systemdesign.result(result = dive.result().get())
  @if(now.needsReader())
  <p class="lead">Now explain it to the interviewer: what's the problem, what fixes it, and what does that cost?</p>
  @endif
  @else
  <h2>${dive.ask()}</h2>
  @if(dive.dive().event().isPresent())
  <p class="lead">
    Predict it first. Then Onsite runs your design, and you explain the result.
    @if(dive.predictsErrorsAndLatency())The p99 only counts requests that succeed.@endif
  </p>
  <div class="two">
  <form method="post" action="${view.address()}/run" class="stack predicting" data-wait="Running your design…">
    @for(var each : dive.dive().predict())
    !{var id = each.measure().id();}
    <div class="field">
      <label for="${id}">${each.ask().orElse(each.measure().label())}</label>
      @if(id.equals("bottleneck"))
      <select id="${id}" name="${id}">
        @for(String name : view.board().names())
        <option value="${name}">${MetricFormat.label(name)}</option>
        @endfor
      </select>
      @else
      <span class="row">
        <input type="text" id="${id}" name="${id}" required pattern=".*[0-9].*" title="A number"
               inputmode="decimal" autocomplete="off">
        ${each.unit().orElse("")}
      </span>
      @endif
    </div>
    @endfor
    <div><button class="primary">Run it</button></div>
  </form>
  @template.platform.drawing.canvas(canvas = view.board().canvas())
  </div>
  @template.exercises.systemdesign.parts(prices = view.board().prices())
  @elseif(now.covered(dive.dive()))
  <p class="lead">You've already talked about this, so the interviewer wants the details.</p>
  @else
  <p class="lead">Explain it to the interviewer: what's the problem, what fixes it, and what does that cost?</p>
  @endif
  @endif
</div>
<div class="actions" id="onward">
  <form method="post" action="${view.address()}/go">
    <input type="hidden" name="step" value="design">
    <button class="${dive.failed() ? "primary" : ""}">Change my design</button>
  </form>
  <span class="space"></span>
  <form method="post" action="${view.address()}/next">
    !{String onward = dive.result().isPresent() || dive.answered() ? "Next question" : "Skip";}
    <button class="${dive.isSettled(now.needsReader()) ? "primary" : ""}">${onward}</button>
  </form>
  <form method="post" action="${view.address()}/go">
    <input type="hidden" name="step" value="wrap-up">
    <button>Wrap up</button>
  </form>
</div>
@if(now.needsReader())<p class="hint-line">Questions that you skip with time left count as unanswered.</p>@endif
