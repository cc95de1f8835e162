@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.modelclient.LlmFeedbackRoutes.Comment view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <h1>Comments</h1>
  <div class="lines" id="comments" tabindex="-1">
    <div class="${view.model().isEmpty() ? null : "by-model"}"><b>Interviewer@if(!view.model().isEmpty()) (AI: ${view.model()})@endif</b><div class="prose"><p>${view.text()}</p></div></div>
  </div>
</div>
`)
