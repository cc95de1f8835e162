@param onsite.app.interview.mock.CodingView coding
@param java.util.Optional<onsite.app.platform.rounds.RoundExerciseState.Costs> costs
@param String prefix
@param boolean required
<div class="row">
  @for(String name : new String[] {"time", "space"})
  !{String chosen = costs.map(each -> name.equals("time") ? each.time() : each.space()).orElse("");}
  <label for="${prefix}-${name}">${name.equals("time") ? coding.perCall() ? "Time per call" : "Time" : "Space"}</label>
  <select id="${prefix}-${name}" name="${name}" required="${required}">
    <option value="">—</option>
    @for(var growth : coding.growths())<option value="${growth.notation()}" selected="${growth.notation().equals(chosen)}">O(${growth.words()})</option>@endfor
    !{String factor = coding.problem().complexity().spaceFactor().orElse("");}
    @if(name.equals("space") && !factor.isEmpty())<option value="${factor}" selected="${factor.equals(chosen)}">O(${factor})</option>@endif
  </select>
  @endfor
  @if(!coding.problem().complexity().sizeMeans().isEmpty())<span class="hint-line">n: ${coding.problem().complexity().sizeMeans()}</span>@endif
</div>
