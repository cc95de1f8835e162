@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.reading.ReadingPageView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="${view.subject().address()}">${view.subject().title()}</a></p>
    <h1>${view.server().map(it -> it.model()).orElse("The model")} is ${view.examined() ? "reading" : "taking the exam"}.</h1>
    <p class="lead">This can take a few minutes. You can leave this page, and come back later.</p>
  </header>
  <form method="post" action="${view.address()}/wait" data-soon="500"><button>Check again</button></form>
</div>
`)
