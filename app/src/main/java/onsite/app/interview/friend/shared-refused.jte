@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.web.ProblemDetail view
@template.platform.web.layout(chrome = chrome, bare = true, content = @`
<div class="page narrow">
  <h1>${view.title()}</h1>
  <p class="lead">${view.detail()}</p>
</div>
`)
