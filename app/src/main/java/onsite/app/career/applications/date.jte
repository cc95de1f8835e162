@import onsite.career.application.Appointment
@param onsite.app.career.applications.ApplicationForm form
@param String row
<div class="fields appointment" role="group" aria-label="${row.isEmpty() ? "First appointment" : "Appointment " + row}">
  @template.platform.html.select(
      form = form,
      name = "next" + row,
      label = "What happens",
      options = @`
        <option value="">Nothing planned</option>
        @for(var phase : onsite.exercise.interview.LoopPhase.values())
        <option value="${phase.id()}" selected="${phase.id().equals(form.value("next" + row))}">${phase.label()}</option>
      @endfor
      @for(var kind : Appointment.Kind.values())
        <option value="${kind.id()}" selected="${kind.id().equals(form.value("next" + row))}">${kind.label()}</option>
        @endfor
      `)
  @template.platform.html.field(form = form, name = "date" + row, label = "Date", example = "Mar 12")
  @template.platform.html.field(form = form, name = "time" + row, label = "Time", example = "2pm")
  <div class="all">@template.platform.html.field(form = form, name = "what" + row, label = "Description", example = "Coding, 45 min")</div>
</div>
