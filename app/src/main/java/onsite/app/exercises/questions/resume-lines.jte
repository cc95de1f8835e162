@import onsite.app.platform.registry.PastedQuestion
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.exercises.questions.ResumePages.Saved view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/paste#resume">Paste a question</a></p>
    <h1>Your résumé</h1>
  </header>
  @if(view.lines().isEmpty())
  @template.platform.html.empty(
      title = "No lines saved",
      text = "Paste your résumé, and the interviewer will dig into what it says.",
      action = "Paste your résumé",
      address = "/paste#resume")
  @else
  <form method="post" action="/mocks/resume" id="saved-lines" class="stack">
    <p>The interviewer digs into the lines that you check, up to ${PastedQuestion.LINES_PER_ROUND_MAX} in a round.</p>
    <ul class="tasks">
      @for(var line : view.lines())
      <li>
        <div>
          <label><input type="checkbox" name="question" value="${line.id().text()}" checked="${line.isChecked()}"> ${line.text()}</label>
          <span class="time"><a href="/paste/${line.id().slug().text()}" aria-label="Edit or delete: ${line.text()}">Edit or delete</a></span>
        </div>
      </li>
      @endfor
    </ul>
    <p><button class="primary">Start a mock round</button></p>
  </form>
  @endif
</div>
`)
