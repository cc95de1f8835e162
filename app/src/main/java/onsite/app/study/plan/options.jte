@param java.util.List<onsite.app.study.plan.InterviewTargetForm.Option> options
@param String name
@param String legend
<fieldset class="choices"><legend>${legend}</legend>
  @for(var option : options)<label><input type="checkbox" name="${name}" value="${option.value()}" checked="${option.chosen()}"> ${option.label()}</label>@endfor
</fieldset>
