@param java.util.List<onsite.app.study.importpreview.ImportQuestion> questions
@for(var question : questions)
<div class="field">
  <label for="${onsite.app.study.imports.ImportView.fieldId(question.key())}">${question.text()}</label>
  @template.study.imports.choice(question = question)
</div>
@endfor
