@import onsite.systemdesign.MetricFormat
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
!{var dive = view.dive().get();}
!{boolean predicts = dive.dive().event().isPresent() && dive.result().isEmpty() && now.results().takesPredictions();}
@if(view.shownRun().isEmpty())
<div class="diving" id="${dive.dive().event().isEmpty() ? "asked" : null}">
  @if(dive.result().isPresent())
  @template.exercises.systemdesign.result(result = dive.result().get())
  @if(now.needsReader())
  <p class="lead">
        Now explain it:
        @if(dive.held())what could have gone wrong, what prevents it, and what does that cost?
        @else what's the problem, what fixes it, and what does that cost?@endif
      </p>
  @endif
  @else
  <h2>${dive.ask()}</h2>
  @if(predicts)
  <p class="lead">
    Enter what you expect. Then Onsite runs your design.
    @if(dive.predictsErrorsAndLatency())The p99 only counts requests that succeed.@endif
  </p>
  <form method="post" action="${view.address()}/run" class="predicting" data-wait="Running your design…">
    <input type="hidden" name="review" value="yes">
    @for(var each : dive.dive().predict())
    !{var id = each.measure().id();}
    !{String heard = now.observations().predicted(dive.dive()).getOrDefault(id, "");}
    <div class="field">
      <label for="${id}">${each.ask().orElse(each.measure().label())}</label>
      @if(id.equals("bottleneck"))
      <select id="${id}" name="${id}">
        <option value="${" "}">(choose a part)</option>
        @for(String name : view.board().names())
        <option value="${name}" selected="${name.equals(heard)}">${MetricFormat.label(name)}</option>
        @endfor
      </select>
      @else
      <span class="row">
        <input type="text" id="${id}" name="${id}" value="${heard}" pattern=".*[0-9].*" title="A number" inputmode="decimal" autocomplete="off">
        ${each.unit().orElse("")}
      </span>
      @endif
    </div>
    @endfor
    <div><button class="primary">Run it</button></div>
  </form>
  @elseif(dive.dive().event().isPresent())
  <p class="lead">I had misunderstood your design, so that run doesn't count. Your prediction stands.</p>
  @else
  <p class="lead">Explain it: what's the problem, what fixes it, and what does that cost?</p>
  @endif
  @endif
</div>
@endif
<div class="actions" id="onward">
  @if(dive.dive().event().isPresent() && (!predicts || view.shownRun().isPresent()))
  @template.exercises.systemdesign.onward(
      action = view.address() + "/run",
      label = "Run it again",
      waiting = "Running your design…",
      primary = dive.failed() || dive.result().isEmpty())
  @endif
  <span class="hint-line">
    @if(dive.failed())Change your design on the board first.
    @endif
  </span>
  <span class="space"></span>
  @template.exercises.systemdesign.onward(
      action = view.address() + "/next",
      label = dive.result().isPresent() || dive.answered() ? "Next question" : "Skip",
      primary = dive.isSettled(now.needsReader()))
  @template.exercises.systemdesign.onward(action = view.address() + "/go", step = "wrap-up", label = "Wrap up")
</div>
