@import onsite.exercise.interview.Grade
@param onsite.exercise.interview.Rubric rubric
@param java.util.Map<String, Grade> chosen
@for(var criterion : rubric.criteria())
<fieldset class="criterion">
  <legend>${criterion.name()} <span class="muted">${criterion.question()}</span></legend>
  @for(var grade : Grade.values())
  <label>
    <input type="radio" name="grade.${criterion.id()}" value="${grade.id()}"
        checked="${chosen.get(criterion.id()) == grade}" required>
    <span><strong>${grade.label()}</strong> ${criterion.anchor(grade)}</span>
  </label>
  @endfor
</fieldset>
@endfor
