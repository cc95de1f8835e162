@param onsite.app.exercises.systemdesign.DesignRoomView.Sum sum
@param onsite.app.exercises.systemdesign.DesignRoomView view
<form method="post" action="${view.address()}/estimate">
  <input type="hidden" name="id" value="${sum.id()}">
  <label for="calc-${sum.id()}">${sum.label()}</label>
  <textarea id="calc-${sum.id()}" name="text" rows="${Math.max(1, sum.steps().size())}" spellcheck="false" readonly="${view.now().sheet().areEstimatesFrozen()}" autocomplete="off"
      data-drafted data-updates="sum-${sum.id()} talk-log">${sum.text()}</textarea>
  <output id="sum-${sum.id()}" data-text="${sum.text()}" data-frozen="${view.now().sheet().areEstimatesFrozen()}" for="calc-${sum.id()}">
    @if(!sum.result().isEmpty())<strong>${sum.result()}</strong>@endif
    @for(var step : sum.steps())
    @if(!step.trouble().isEmpty())
    <span class="complaint">${step.trouble()}</span>
    @elseif(sum.steps().size() > 1 || !sum.text().contains(step.text()))
    <span>${step.text()} → ${step.result().get().toString()}</span>
    @endif
    @endfor
  </output>
  @template.platform.web.draft(draft = view.draft(sum), of = "calc-" + sum.id(), noun = "estimate")
  <button class="small without-script">Calculate</button>
</form>
