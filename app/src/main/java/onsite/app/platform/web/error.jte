@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.web.ProblemDetail view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <h1>${view.title()}</h1>
  <p class="lead">${view.detail()}</p>
  <p class="row">
    <button class="primary big" type="button" data-do="back">Go back</button>
    @if(chrome.visitor().isAnonymous())<a class="button big" href="/sign-in">Sign in</a>@else<a class="button big" href="/practice">Find an exercise</a>@endif
  </p>
</div>
`)
