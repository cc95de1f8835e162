@param onsite.app.study.importpreview.ImportQuestion question
@param boolean isLabeled = true
<select id="${onsite.app.study.imports.ImportView.fieldId(question.key())}" data-key="${question.key()}" aria-label="${isLabeled ? null : question.text()}">
  @if(question.answer().isEmpty())<option value="">Choose…</option>@endif
  @for(var choice : question.choices())
  <option value="${choice.id()}" selected="${question.answer().orElse("").equals(choice.id())}">${choice.label()}</option>
  @endfor
</select>
