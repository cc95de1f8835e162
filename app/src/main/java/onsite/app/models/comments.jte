@param onsite.app.web.PageLayout chrome
@param onsite.app.models.LlmFeedbackRoutes.Comment view
@template.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <h1>Comments</h1>
  <div class="lines" id="comments" tabindex="-1">
    @if(view.text().isEmpty())<p class="hint-line">Onsite left out the reply, because ${view.model()} only judged your answer or made things up.</p>
    @else<div class="by-model"><b>Interviewer (AI: ${view.model()})</b><div class="prose"><p>${view.text()}</p></div></div>@endif
  </div>
</div>
`)
