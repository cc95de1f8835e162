@param java.util.List<onsite.app.study.importpreview.ImportQuestion> questions
@for(var question : questions)
!{String id = "question-" + java.net.URLEncoder.encode(question.key(), java.nio.charset.StandardCharsets.UTF_8);}
<div class="field">
  <label for="${id}">${question.text()}</label>
  <select id="${id}" data-key="${question.key()}">
    @if(question.answer().isEmpty())<option value="">Choose…</option>@endif
    @for(var choice : question.choices())
    <option value="${choice.id()}" selected="${question.answer().orElse("").equals(choice.id())}">${choice.label()}</option>
    @endfor
  </select>
</div>
@endfor
