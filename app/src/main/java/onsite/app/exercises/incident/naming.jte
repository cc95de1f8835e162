@import onsite.incident.shift.GradedDiagnosis
@param onsite.incident.drill.Drill drill
@param String action
@param gg.jte.Content buttons
<form class="naming" method="post" action="${action}">
  @for(var question : GradedDiagnosis.questions(drill))
  <div class="field"><label for="${question.field()}">${question.label()}</label>
    <select id="${question.field()}" name="${question.field()}" required>
      <option value="">Choose…</option>
      @for(var choice : question.choices())
      <option value="${choice.id()}">${onsite.exercise.text.HumanFormat.capitalize(choice.label())}</option>
      @endfor
      <option value="unknown">I don't know</option>
    </select>
  </div>
  @endfor
  <div class="row">${buttons}</div>
</form>
