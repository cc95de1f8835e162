@param onsite.app.web.PageLayout chrome
@param onsite.app.web.ProblemDetail view
@template.web.layout(chrome = chrome, bare = true, content = @`
<div class="page narrow">
  <h1>${view.title()}</h1>
  <p class="lead">${view.detail()}</p>
</div>
`)
